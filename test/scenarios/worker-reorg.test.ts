import { con } from "@conun/sdk";
import { expect } from "chai";
import { type EventNamed, eventsOf, MIXER_JOB, post, whenEvents } from "../lib/market.ts";
import { Commitments, expectClean, undo } from "../lib/reorg.ts";
import { describeScenarios, settleExactly, stakeLost } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { inputOf, outputOf } from "../lib/simulation/waiting-program.ts";

useSimulation();

describeScenarios("a chain that is reorganised", con("1000"), (stage) => {
  const config = { work: ["cores = 1", "short_batch_seconds = 0"] };
  const input = new TextEncoder().encode(inputOf("slow", 6_000));
  const limits = { ...MIXER_JOB.limits, outputBytes: 1024 };

  it("undoes claim, commitment and reveal, each once: the worker does them again, and never commits to another result", async () => {
    const { market, requester } = stage();
    const [worker] = await market.staff({ name: "steady", config });
    if (worker === undefined) throw new Error("nobody was hired");
    const timeouts = { execute: 120, verify: 6 };
    const job = await post(requester, [input], { batchSize: 1, limits, timeouts });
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

    // Only a sandbox knows the simulated program, so the requester cannot recompute it.
    const [result] = await job.gather({ check: false, timeouts: { total: 240 } });
    expect(result?.text()).to.equal(outputOf("slow"));
    commitments.see(await eventsOf(job, "ResultCommitted"));
    await settleExactly(requester, job);
    await expectClean(job);
    expect(commitments.counts).to.deep.equal([1]);
    expect(await stakeLost(requester, worker)).to.equal(0n);
    expect(await worker.stop(), worker.log).to.equal(0);
  });
});
