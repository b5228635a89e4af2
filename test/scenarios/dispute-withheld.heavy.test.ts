import type { Job } from "@conun/sdk";
import { expect } from "chai";
import { disputeEvents, expectRefuted, expectWhole, whenRewarded } from "../lib/dispute/money.ts";
import { CLOCKS, describeDisputes, forProofs, postProvable, STAKE, WINDOW } from "../lib/dispute/stage.ts";
import { travel } from "../lib/dispute/time.ts";
import { whenEvents } from "../lib/market.ts";
import { mixerInput } from "../lib/programs.ts";
import { type Stage, settleExactly } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { until } from "../lib/until.ts";

useSimulation();

const WATCHES = { watches: true, config: { watch: ["share = 1"] } };

/** Has a job answered, and takes its outputs out of the storage. */
async function withheld(stage: Stage): Promise<Job> {
  const job = await postProvable(stage, [mixerInput(1000, 1), mixerInput(1000, 2)]);
  const [revealed] = await whenEvents(job, "ResultRevealed", 1, stage.market);
  await stage.market.storage.damage(revealed?.hint.split(" ")[0] ?? "");
  return job;
}

describeDisputes(
  "results whose outputs are withheld",
  (stage) => {
    it("a watcher whose machine computes wrongly is shown what it demands, finds its mistake, and nobody loses", async () => {
      const { market, requester } = stage();
      const { client } = requester;
      const honest = await market.hire(forProofs("honest"));
      const broken = await market.hire({ name: "broken", lies: true, ...WATCHES });
      await honest.start();
      const job = await withheld(stage());
      await broken.start();
      const context = () => market.logs;
      await until("the watcher finds its mistake", () => broken.log.includes("two runs of a task differ"), {
        context,
      });
      const names = (await disputeEvents(client)).map(({ name }) => name);
      expect(names, "what passed between the two").to.deep.equal(["ChunkDemanded", "ChunkShown"]);
      await travel(market, WINDOW);
      await settleExactly(requester, job);
      await expectWhole(client, honest.owner, STAKE);
      for (const worker of [honest, broken]) expect(await worker.stop(), worker.log).to.equal(0);
    });

    it("a worker that does not show what a watcher demands loses its bond, half of it to the watcher's pledge", async () => {
      const { market, requester } = stage();
      const liar = await market.hire(forProofs("liar", { lies: true }));
      const watcher = await market.hire({ name: "watcher", ...WATCHES });
      await liar.start();
      const job = await withheld(stage());
      await liar.kill();
      await watcher.start();
      await whenEvents(job, "ResultContested", 1, market);
      await travel(market, CLOCKS.answerFloor + 60);
      await whenEvents(job, "AssignmentRefuted", 1, market);
      const other = await market.hire(forProofs("other"));
      await other.start();
      await whenEvents(job, "ResultRevealed", 2, market);
      await travel(market, WINDOW);
      await settleExactly(requester, job);
      await whenRewarded(requester.client, watcher.operator);
      const seat = { job, batch: 0n, slot: 0, turn: 0 };
      await expectRefuted(stage(), seat, { owner: liar.owner, by: watcher.operator, stake: STAKE });
      for (const worker of [watcher, other]) expect(await worker.stop(), worker.log).to.equal(0);
    });
  },
  true,
);
