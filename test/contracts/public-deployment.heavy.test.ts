import { join } from "node:path";
import { expect } from "chai";
import { Wallet } from "ethers";
import { DEVELOPMENT_KEY } from "./lib/key.ts";
import { type Rehearsal, rehearse, SEPOLIA } from "./lib/rehearsal.ts";

describe("deployment under a public network's chain id", function () {
  this.timeout(120_000);
  let rehearsal: Rehearsal;
  before(async () => {
    rehearsal = await rehearse();
  });
  after(() => rehearsal?.[Symbol.asyncDispose]());

  it("writes down chain, first block and deployer", () => {
    const { deployment } = rehearsal;
    expect(deployment.chainId).to.equal(SEPOLIA);
    expect(deployment.block).to.equal(1);
    expect(deployment.deployer.toLowerCase()).to.equal(new Wallet(DEVELOPMENT_KEY).address.toLowerCase());
  });

  it("passes contracts:check by URL and by network name", async () => {
    const { folder, script, check } = rehearsal;
    const byUrl = await check();
    expect(byUrl.stdout + byUrl.stderr).to.match(/: \d\d+ checks, 0 differences\n$/);
    expect(byUrl.code).to.equal(0);
    const byName = await script(
      "contracts-check.ts",
      "--network",
      "public",
      "--deployment",
      join(folder, "deployment.json"),
    );
    expect(byName.code, byName.stdout + byName.stderr).to.equal(0);
  });
});
