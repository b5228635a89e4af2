import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { until } from "../lib/until.ts";
import { RECIPIENT, type ValidatorFacts } from "./data/validator.ts";
import { fixturesWith } from "./lib/fixtures.ts";
import { resumeValidator } from "./lib/validator.ts";

for (const { commit, path, facts } of fixturesWith<ValidatorFacts>("validator")) {
  describeWithEngines(`the validator folder that ${commit} wrote`, () => {
    const stack = new AsyncDisposableStack();
    let running: Awaited<ReturnType<typeof resumeValidator>>;

    before(async () => {
      running = await resumeValidator(join(path, "validator.br"), stack);
    });
    after(() => stack.disposeAsync());

    // First, because the object's retention is limited: once that is over, it is collected a minute after the start.
    it("keeps its stored objects", async () => {
      const object = await fetch(`${running.member.url}/storage/ipfs/${facts.object.cid}`);
      expect(await object.text()).to.equal(facts.object.text);
    });

    it("keeps its blocks", async () => {
      await running.member.founded(AbortSignal.timeout(200_000));
      const block = await running.provider.getBlock(facts.transfer.blockNumber);
      expect(block?.hash).to.equal(facts.transfer.blockHash);
      expect(block?.transactions).to.include(facts.transfer.hash);
    });

    it("publishes its new port and extends the same chain", async () => {
      const { member, provider, wallet } = running;
      await until("the new address is on chain", () => member.roster.seats[0]?.url === member.url);
      const receipt = await (await wallet.sendTransaction({ to: RECIPIENT, value: 1 })).wait();
      expect(receipt?.blockNumber).to.be.above(facts.transfer.blockNumber);
      expect(await provider.getBalance(RECIPIENT, receipt?.blockNumber)).to.equal(2n);
    });
  });
}
