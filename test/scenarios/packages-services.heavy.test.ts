import { cpSync, existsSync, readFileSync } from "node:fs";
import { delimiter } from "node:path";
import { expect } from "chai";
import { demoProblems } from "../../scripts/check-demo.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { TEST_DEV } from "../lib/dev-network.ts";
import { installedPackages } from "../lib/installed-packages.ts";

const SERVICE = `
import { httpStorage } from "@conun/sdk/storage";
import { createStorageService } from "@conun/storage-node";

const service = createStorageService({ dataDir: null });
await service.start();
console.log((await httpStorage({ url: service.url }).put(new Uint8Array(3))).size);
await service.stop();
`;

describe("the demo, the wheel and the storage service of installed packages", function () {
  this.timeout(900_000);
  const { inHome, onOurNode, write, command, start } = installedPackages("project", "dapp");

  it("conun demo shows the whole market, with its picture, whatever Node the user has", async () => {
    const report = await command("npx conun demo --output json");
    write("report.json", report);
    const { artifacts } = JSON.parse(report.trimEnd().split("\n").at(-1) ?? "") as { artifacts: string[] };
    expect(demoProblems(report)).to.deep.equal([]);
    expect(artifacts.some((path) => path.startsWith(inHome("project")) && path.endsWith("picture.png"))).to.equal(true);
  });

  it("the wheel finds npm's conun, has its version, and runs a job", async () => {
    const { version } = JSON.parse(readFileSync(at("package.json"), "utf8"));
    for (const name of ["conun", "conun-worker"]) {
      expect(await command(`node_modules/.bin/${name} --version`)).to.equal(`${version}\n`);
    }
    cpSync(at("python"), inHome("python"), { recursive: true });
    await command("python3 -m venv venv");
    await command("venv/bin/pip wheel --no-deps ../python");
    await command(`venv/bin/pip install conun-${version}-py3-none-any.whl`);

    const network = start("conun", ...TEST_DEV, "--workers", "1", "--output", "json");
    await network.line();
    write("squares.py", "import conun\nprint(list(conun.map(lambda n: n * n, [3, 4])))\n");
    const env = onOurNode();
    env.PATH = `${inHome("project/node_modules/.bin")}${delimiter}${env.PATH}`;
    expect(await command("venv/bin/python squares.py", env)).to.equal("[9, 16]\n");
  });

  it("a program runs a storage service, and the SDK alone brings no libp2p", async () => {
    write("service.mjs", SERVICE);
    expect(await command("node service.mjs", onOurNode())).to.equal("3\n");

    const installed = (name: string): boolean => existsSync(inHome("dapp/node_modules", name));
    expect(["@conun/sdk", "libp2p", "@helia/bitswap"].filter(installed)).to.deep.equal(["@conun/sdk"]);
  });
});
