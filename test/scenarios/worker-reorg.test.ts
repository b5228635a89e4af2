import { con } from "@conun/sdk";
import { expect } from "chai";
import { type EventNamed, eventsOf, post, whenEvents } from "../lib/market.ts";
import { mixed, mixerInput, readMixed, TURNS_A_SECOND } from "../lib/programs.ts";
import { Commitments, expectClean, undo } from "../lib/reorg.ts";
import { describeScenarios, settleExactly, stakeLost } from "../lib/scenario.ts";

describeScenarios("a chain that is reorganised", con("1000"), (stage) => {
  const config = { work: ["cores = 1", "short_batch_seconds = 0"] };
  const turns = 8 * TURNS_A_SECOND;

  it("undoes claim, commitment and reveal, each once: the worker does them again, and never commits to another result", async () => {
    const { market, requester } = stage();
    const [worker] = await market.staff({ name: "steady", config });
    if (worker === undefined) throw new Error("nobody was hired");
    const timeouts = { execute: 120, verify: 6 };
    const job = await post(requester, [mixerInput(turns, 1)], { batchSize: 1, timeouts });
    const commitments = new Commitments();
    type Step = "BatchClaimed" | "ResultCommitted" | "ResultRevealed";
    const undone = async (name: Step, event: EventNamed<Step> | undefined) => {
      await undo(market, event?.log.blockNumber ?? 0);
      // A quick worker may have done it again already, in another block.
      const blocks = (await eventsOf(job, name)).map(({ log }) => log.blockHash);
      expect(blocks, `${name} is undone`).not.to.include(event?.log.blockHash);
    };

    const [claim] = await whenEvents(job, "BatchClaimed", 1, market);
    await undone("BatchClaimed", claim);

    const committed = await whenEvents(job, "ResultCommitted", 1, market);
    commitments.see(committed);
    await undone("ResultCommitted", committed[0]);

    const [reveal] = await whenEvents(job, "ResultRevealed", 1, market);
    commitments.see(await eventsOf(job, "ResultCommitted"));
    await undone("ResultRevealed", reveal);

    const [result] = await job.gather({ timeouts: { total: 240 } });
    expect(readMixed(result?.output ?? new Uint8Array(8))).to.equal(mixed(turns, 1));
    commitments.see(await eventsOf(job, "ResultCommitted"));
    await settleExactly(requester, job);
    await expectClean(job);
    expect(commitments.counts).to.deep.equal([1]);
    expect(await stakeLost(requester, worker)).to.equal(0n);
    expect(await worker.stop(), worker.log).to.equal(0);
  });
});
