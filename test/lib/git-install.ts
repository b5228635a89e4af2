import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { mustRun } from "../../scripts/lib/run.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { TEST_DEV } from "./dev-network.ts";
import { type Program, startCommand } from "./process.ts";
import { userPath } from "./user-path.ts";

/** An empty project folder, and a git repository with the working tree's files, for the enclosing suite. */
export function useGitInstall() {
  let home: string;
  let network: Program | undefined;

  const path = (...parts: string[]) => join(home, "project", ...parts);
  const env = () => ({ CONUN_CONFIG_DIR: join(home, "config"), CONUN_DATA_DIR: join(home, "data"), PATH: userPath });
  const command = (file: string, ...args: string[]) => mustRun(file, args, { cwd: path(), env: env() });

  async function startNetwork(bin: string): Promise<void> {
    expect(await command(join(bin, "conun-worker"), "--help")).to.include("Usage: conun-worker");
    const args = [...TEST_DEV, "--workers", "1", "--output", "json"];
    const options = { name: "conun", folder: home, cwd: path(), env: { ...process.env, ...env() } };
    network = startCommand(join(bin, "conun"), args, options);
    await network.line();
  }

  before(async () => {
    home = mkdtempSync(join(tmpdir(), "conun-git-"));
    mkdirSync(path());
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
  after(async () => {
    await network?.end("SIGINT");
    rmSync(home, { recursive: true, force: true });
  });

  return { address: () => `git+file://${home}/repository`, path, command, startNetwork };
}
