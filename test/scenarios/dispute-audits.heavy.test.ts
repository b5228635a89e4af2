import { con, getAuditStatus } from "@conun/sdk";
import { countAudits } from "@conun/sdk/internal/status";
import { expect } from "chai";
import { expectRefuted, firstGame, whenRewarded } from "../lib/dispute/money.ts";
import { CLOCKS, describeDisputes, forProofs, postProvable, STAKE, WINDOW } from "../lib/dispute/stage.ts";
import { travel } from "../lib/dispute/time.ts";
import { eventsOf, whenEvents } from "../lib/market.ts";
import { mixed, mixerInput, readMixed } from "../lib/programs.ts";
import { settleExactly } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";

useSimulation();

describeDisputes(
  "a lie in a batch that is audited",
  (stage) => {
    it("is refuted by the worker that is drawn to do the batch again, and only that one is paid", async () => {
      const { market, requester } = stage();
      const honest = await market.hire(forProofs("honest"));
      const liar = await market.hire(forProofs("liar", { lies: true }));
      await Promise.all([honest.start(), liar.start()]);
      // The honest one sleeps until the liar has committed itself.
      honest.signal("SIGSTOP");
      const job = await postProvable(stage(), [mixerInput(3000, 1)], { auditRate: 1 });
      const [lie] = await whenEvents(job, "ResultCommitted", 1, market);
      honest.signal("SIGCONT");
      const seat = { job, batch: 0n, slot: Number(lie?.slot), turn: Number(lie?.turn) };
      expect((await firstGame(requester.client, seat)).game.challenger).to.equal(honest.operator);
      expect((await job.explain(0)).waitsFor).to.include("open challenges and data requests");
      await travel(market, CLOCKS.answerFloor + 60);
      await whenEvents(job, "AssignmentRefuted", 1, market);

      await travel(market, WINDOW);
      const [result] = await job.gather({ timeouts: { total: 240 } });
      expect(readMixed(result?.output ?? new Uint8Array(8))).to.equal(mixed(3000, 1));
      await settleExactly(requester, job);
      expect((await eventsOf(job, "AssignmentPaid")).map(({ owner }) => owner)).to.deep.equal([honest.owner]);
      const history = (await job.explain(0)).timeline.map(({ text }) => text);
      expect(history.join("\n")).to.include(`${liar.owner} was disproved or silent in slot ${seat.slot}`);
      await whenRewarded(requester.client, honest.operator);
      await expectRefuted(stage(), seat, { owner: liar.owner, by: honest.operator, stake: STAKE });
    });
  },
  true,
);

describeDisputes(
  "a network with one worker",
  (stage) => {
    it("audits that nobody takes are counted as the market has drawn them", async () => {
      const { market } = stage();
      const inputs = Array.from({ length: 16 }, (_, task) => mixerInput(1000, task));
      const job = await postProvable(stage(), inputs, { auditRate: 0.5, batchSize: 1, bond: con("2") });
      const [worker] = await market.staff(forProofs("alone"));
      await whenEvents(job, "ResultCommitted", inputs.length, market);
      await travel(market, 1);
      const asking = [...inputs.keys()].map((batch) =>
        getAuditStatus(job.client, { jobId: job.id, batch: BigInt(batch) }),
      );
      const drawn = (await Promise.all(asking)).filter(({ status }) => status === "drawn").length;
      expect(drawn).to.be.above(0);
      await travel(market, WINDOW);
      await whenEvents(job, "ResultRevealed", inputs.length, market);
      expect(countAudits([await job.state()])).to.deep.equal({ drawn, answered: 0 });
      await worker?.stop();
    });
  },
  true,
);
