import { jobMarketAbi } from "@conun/contracts";
import { expect } from "chai";
import { network } from "hardhat";
import { con } from "../src/index.ts";
import { Calls } from "../src/testing/calls.ts";
import { createTestMarket } from "../src/testing/index.ts";

describe("the test market", function () {
  this.timeout(120_000);

  it("settles a batch whether or not it is drawn for an audit", async () => {
    const { provider } = await network.create();
    const market = await createTestMarket(provider);
    const contract = new Calls(provider, market.deployment.market, jobMarketAbi);
    const requester = market.deployment.deployer;
    for (const auditRate of [1_000_000, 0]) {
      const spec = await market.jobSpec({ requester, auditRate });
      await contract.send(requester, "post", spec, "");
      await market.fund(spec, con(1));
      const { resultRoot } = await market.answer(spec, ["42"]);
      expect(await contract.read("resultRoot", await contract.read("jobIdOf", spec), 0)).to.equal(resultRoot);
    }
  });
});
