// With two owners, nobody can break a tie or stand in for the other.
import { con } from "@conun/sdk";
import { expect } from "chai";
import { Hand } from "../lib/dispute/hand.ts";
import { BUDGET, endAtOnce, flipBit, followed, forged, inputOf, LONG, PROGRAM, when } from "../lib/long-runs.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { until } from "../lib/until.ts";

useSimulation();

const honest = (result) => result;

describeScenarios(
  "long runs with two owners",
  con("100"),
  (stage) => {
    let first: Hand;
    let second: Hand;

    before(async () => {
      first = await Hand.hire(stage().market, con("20"));
      second = await Hand.hire(stage().market, con("20"));
    });

    async function started(segments: number, change) {
      const { requester } = stage();
      const job = await requester.map(PROGRAM, [inputOf(segments)], {
        ...LONG,
        timeouts: { verify: 1, execute: 3_600 },
      });
      const run = await requester.startLongRun(job, { budget: BUDGET });
      await first.answer(job, await forged(job, change));
      const driving = run.drive();
      const laterJob = async (at) => (await when(run, `job ${at}`, ({ jobs }) => jobs.length > at)).jobs[at];
      return { job, run, driving, laterJob };
    }

    /** A finished run of one segment, which the two have answered differently. */
    async function tied(ofFirst, ofSecond, publish = true) {
      const { job, driving, laterJob } = await started(0.1, ofFirst);
      await second.answer(await laterJob(1), await forged(job, ofSecond), { publish });
      expect(await driving).to.include({ status: "finished", confirmed: 0 });
      return stage().requester.attach(job.id);
    }

    it("a tie is marked without checks, and decided by the requester's machine with them", async () => {
      const right = await tied(honest, endAtOnce, false);
      const wrong = await tied(endAtOnce, honest);
      for (const job of [right, wrong]) {
        expect((await job.gather({ check: { share: 0 } }))[0]).to.include({ check: "unchecked", doubt: "unverified" });
        const [result] = await job.gather({ check: { onWrong: () => undefined } });
        expect(result).to.not.have.property("doubt");
        expect(result.output).to.deep.equal((await forged(job, honest)).stories[0].result.output);
      }
    });

    it("a confirmation that comes after the refund does not reopen the run", async () => {
      const { market } = stage();
      const { job, run, driving, laterJob } = await started(1.5, honest);
      const seat = await second.claim(await laterJob(2));
      await first.answer(await laterJob(1), await forged(await laterJob(1), honest));
      await laterJob(3);
      await market.request("evm_increaseTime", 121);
      await when(run, "the refund", ({ left, reserved }) => left === reserved);
      const said = await forged(job, honest);
      await second.reveal(seat, said, await second.commit(seat, said), await second.publish(job.spec, said));
      await driving;
      expect(await followed(run)).to.include({ status: "finished", segments: 2, confirmed: 1 });
    });

    it("a forgery is refuted even if the segment before it was refuted first", async () => {
      const { market, requester } = stage();
      const timeouts = { verify: 3_600, execute: 36_000 };
      const job = await requester.map(PROGRAM, [inputOf(1.1)], { ...LONG, timeouts });
      const run = await requester.startLongRun(job, { budget: BUDGET, sample: true });
      const stop = new AbortController();
      const waiting = [run.drive({ signal: stop.signal }).catch(() => undefined)];
      const refutationIn = async (one) => {
        const attempt = async () => (await one.state()).batches.get(0n).assignments[0];
        await until("the challenge", async () => (await attempt()).contests > 0);
        await until("the refutation", async () => {
          await market.request("evm_increaseTime", 300);
          await market.request("evm_mine");
          return (await attempt()).status === "refuted";
        });
      };
      try {
        await first.answer(job, await forged(job, flipBit));
        const [, next] = (await when(run, "the second segment", ({ jobs }) => jobs.length > 1)).jobs;
        const seat = await first.claim(next);
        waiting.push(job.gather({ signal: stop.signal }).catch(() => undefined));
        await refutationIn(job);
        const said = await forged(next, endAtOnce);
        await first.reveal(seat, said, await first.commit(seat, said), await first.publish(next.spec, said));
        await refutationIn(next);
      } finally {
        stop.abort();
        await Promise.all(waiting);
      }
    });
  },
  { chain: { fillTimeout: 5, revealFloor: 60 }, staffed: false },
);
