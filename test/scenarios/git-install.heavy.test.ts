import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { mustRun } from "../../scripts/lib/run.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { type Program, startCommand } from "../lib/process.ts";
import { userPath } from "../lib/user-path.ts";

const REQUESTER = `
import { createRequire } from "node:module";
import { con } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";

const conun = await Conun.connect({ network: "local" });
const job = await conun.map("double.js", ["4", "21"], { budget: con("5") });
const texts = (await job.gather()).map((result) => result.text().trim());
console.log(texts.join(" "), createRequire(import.meta.url)("@conun/sdk/node").Conun === Conun);
await conun.close();
`;
const DOUBLE = 'console.log(2 * Number(require("node:fs").readFileSync(0, "utf8")));';

describe("an install from the git address, in an empty folder, with the user's Node", function () {
  this.timeout(1_200_000);
  let home: string;
  let project: string;
  let network: Program | undefined;

  const env = () => ({ CONUN_CONFIG_DIR: join(home, "config"), CONUN_DATA_DIR: join(home, "data"), PATH: userPath });
  const command = (file: string, ...args: string[]) => mustRun(file, args, { cwd: project, env: env() });

  async function startNetwork(bin: string): Promise<void> {
    expect(await command(join(bin, "conun-worker"), "--help")).to.include("Usage: conun-worker");
    const args = ["dev", "--port", "0", "--storage-port", "0", "--workers", "1", "--output", "json"];
    const options = { name: "conun", folder: home, cwd: project, env: { ...process.env, ...env() } };
    network = startCommand(join(bin, "conun"), args, options);
    await network.line();
  }

  before(async () => {
    home = mkdtempSync(join(tmpdir(), "conun-git-"));
    // A repository with the working tree's files, committed or not.
    const files = (await mustRun("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"])).split("\0");
    for (const file of files.filter((one) => one !== "" && existsSync(at(one)))) {
      cpSync(at(file), join(home, "repository", file), { verbatimSymlinks: true });
    }
    for (const words of [
      "init",
      "add --force .",
      "-c user.name=test -c user.email=test@example.invalid commit -m all",
    ]) {
      await mustRun("git", words.split(" "), { cwd: join(home, "repository") });
    }
  });
  beforeEach(() => {
    project = join(home, "project");
    mkdirSync(project);
  });
  afterEach(async () => {
    await network?.end("SIGINT");
    rmSync(project, { recursive: true });
  });
  after(() => rmSync(home, { recursive: true, force: true }));

  it("by npm gives both commands and the SDK, which survive the next install", async () => {
    await command("npm", "install", "--no-audit", `git+file://${home}/repository`);
    await command("npm", "install", "--no-audit", "ethers@6.17.0");
    await startNetwork(join(project, "node_modules/.bin"));
    writeFileSync(join(project, "double.js"), DOUBLE);
    writeFileSync(join(project, "requester.mjs"), REQUESTER);
    expect(await command("node", "requester.mjs")).to.equal("8 42 true\n");
    writeFileSync(join(project, "input"), "50");
    expect(await command("npx", "--no", "conun", "job", "run", "double.js", "--input", "input", "--yes")).to.equal(
      "100\n",
    );
  });

  it("by pip gives both commands, and conun.map finds its own without the PATH", async () => {
    const bin = join(project, "venv/bin");
    await command("python3", "-m", "venv", "venv");
    await command(join(bin, "pip"), "install", `git+file://${home}/repository#subdirectory=python`);
    await startNetwork(bin);
    writeFileSync(join(project, "squares.py"), "import conun\nprint(list(conun.map(lambda n: n * n, [3, 4])))\n");
    expect(await command(join(bin, "python"), "squares.py")).to.equal("[9, 16]\n");
  });
});
