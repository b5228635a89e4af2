import { countAudits } from "@conun/sdk/internal/status";
import { expect } from "chai";
import { expectWhole } from "../lib/dispute/money.ts";
import { CLOCKS, describeDisputes, forProofs, postProvable, STAKE, WINDOW } from "../lib/dispute/stage.ts";
import { travel } from "../lib/dispute/time.ts";
import { eventsOf, whenEvents } from "../lib/market.ts";
import { mixed, mixerInput, readMixed } from "../lib/programs.ts";
import { settleExactly } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";

useSimulation();

describeDisputes(
  "batches that are audited",
  (stage) => {
    it("each is done by one worker more, both are paid, and the job tells why", async () => {
      const { market, requester } = stage();
      const turns = [1000, 2000];
      const inputs = turns.map((turn) => mixerInput(turn, 1));
      const job = await postProvable(stage(), inputs, { auditRate: 1, batchSize: 1 });
      const workers = await market.staff(forProofs("one"), forProofs("other"));
      await whenEvents(job, "ResultRevealed", 2 * turns.length, market);
      await travel(market, WINDOW);
      const results = await job.gather({ timeouts: { total: 240 } });
      expect(results.map(({ output }) => readMixed(output))).to.deep.equal(turns.map((turn) => mixed(turn, 1)));
      await settleExactly(requester, job);
      const paid = await eventsOf(job, "AssignmentPaid");
      for (const task of turns.keys()) {
        const owners = paid.filter(({ batch }) => batch === BigInt(task)).map(({ owner }) => owner);
        expect(owners).to.have.members(workers.map(({ owner }) => owner));
        const { timeline } = await job.explain(task);
        expect(timeline.map(({ text }) => text).join("\n")).to.include("Drawn for an audit: one more worker");
      }
      expect(countAudits([await job.state()])).to.deep.equal({ drawn: 2, answered: 2 });
      for (const worker of workers) {
        await expectWhole(requester.client, worker.owner, STAKE);
        expect(await worker.stop(), worker.log).to.equal(0);
      }
    });

    it("whoever audits a lie challenges it without being told to, and is paid alone", async () => {
      const { market, requester } = stage();
      const job = await postProvable(stage(), [mixerInput(1000, 1)], { auditRate: 1 });
      const [liar] = await market.staff(forProofs("mallory", { lies: true }));
      await whenEvents(job, "ResultCommitted", 1, market);
      const [auditor] = await market.staff(forProofs("ada"));
      await whenEvents(job, "ResultContested", 1, market);
      // Nothing that a liar has opens what it said.
      await travel(market, 2 * CLOCKS.answerFloor);
      const refuted = await whenEvents(job, "AssignmentRefuted", 1, market);
      expect(refuted.map(({ owner }) => owner)).to.deep.equal([liar?.owner]);
      await travel(market, WINDOW);
      const [result] = await job.gather({ timeouts: { total: 240 } });
      expect(readMixed(result?.output as Uint8Array)).to.equal(mixed(1000, 1));
      await settleExactly(requester, job);
      const paid = await eventsOf(job, "AssignmentPaid");
      expect(paid.map(({ owner }) => owner)).to.deep.equal([auditor?.owner]);
    });
  },
  true,
);
