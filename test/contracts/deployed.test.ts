import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parametersOf } from "@conun/contracts/internal/deploy";
import { expect } from "chai";
import { startAnvil } from "../lib/anvil.ts";
import { loadDeployed } from "../lib/deployed.ts";

describe("a recorded deployment", function () {
  this.timeout(120_000);

  it("gives the same addresses, code and events as Ignition, and is used for the same parameters only", async () => {
    await using cleanUp = new AsyncDisposableStack();
    const folder = cleanUp.adopt(mkdtempSync(join(tmpdir(), "conun-deployed-")), (path) =>
      rmSync(path, { recursive: true }),
    );
    const deploy = async (quarantine: number) => {
      const anvil = cleanUp.adopt(await startAnvil(), (node) => node.stop());
      const deployment = await loadDeployed(anvil.url, { ...parametersOf.local, quarantine }, folder);
      const addresses = Object.values(deployment).filter((value) => typeof value === "string");
      const code = await Promise.all(addresses.map((address) => anvil.request("eth_getCode", address, "latest")));
      const logs = (await anvil.request("eth_getLogs", { fromBlock: "0x0" })) as Record<string, unknown>[];
      return { deployment, code, events: logs.map(({ address, topics, data }) => [address, topics, data]) };
    };
    const recorded = await deploy(60);
    expect(recorded.events).to.not.be.empty;
    expect(await deploy(60)).to.deep.equal(recorded);
    expect(readdirSync(folder)).to.have.length(1);
    expect(await deploy(61)).to.not.deep.equal(recorded);
  });
});
