import { existsSync } from "node:fs";
import { expect } from "chai";
import { demoProblems } from "../../scripts/check-demo.ts";
import { installedPackages } from "../lib/installed-packages.ts";

/** Runs a storage service by the name that releases had for it, or says why not. */
const SERVICE = `
import { createStorageService, httpStorage } from "@conun/sdk/storage";

const service = createStorageService({ dataDir: null });
await service.start().then(
  async () => console.log((await httpStorage({ url: service.url }).put(new Uint8Array(3))).size),
  (error) => console.log(error.hint),
);
await service.stop();
`;

describe("the demo and the storage service of installed packages", function () {
  this.timeout(900_000);
  const { inHome, onOurNode, write, command } = installedPackages("project", "dapp");

  it("conun demo shows the whole market, with its picture, whatever Node the user has", async () => {
    const report = await command("npx conun demo --output json");
    write("report.json", report);
    const { artifacts } = JSON.parse(report.trimEnd().split("\n").at(-1) ?? "") as { artifacts: string[] };
    expect(demoProblems(report)).to.deep.equal([]);
    expect(artifacts.some((path) => path.startsWith(inHome("project")) && path.endsWith("picture.png"))).to.equal(true);
  });

  it("the SDK runs a storage service where its package is, and alone it brings no libp2p", async () => {
    write("service.mjs", SERVICE);
    expect(await command("node service.mjs", onOurNode())).to.equal("3\n");

    write("../dapp/service.mjs", SERVICE);
    const installed = (name: string): boolean => existsSync(inHome("dapp/node_modules", name));
    expect(["@conun/sdk", "libp2p", "@helia/bitswap"].filter(installed)).to.deep.equal(["@conun/sdk"]);
    expect(await command("node ../dapp/service.mjs")).to.equal("Install @conun/storage-node beside @conun/sdk.\n");
  });
});
