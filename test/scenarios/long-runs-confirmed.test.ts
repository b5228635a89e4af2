import { type Conun, con, type Job, type LongRun, revoke } from "@conun/sdk";
import { expect } from "chai";
import { longPlan } from "../../cli/src/commands/job/plan/long-plan.ts";
import { disputesText, openDisputes } from "../../cli/src/commands/job/track/disputes.ts";
import { noteLab } from "../../cli/src/lab/words.ts";
import { Hand } from "../lib/dispute/hand.ts";
import { forProofs } from "../lib/dispute/stage.ts";
import {
  BUDGET,
  endAtOnce,
  expectRefunded,
  expectResults,
  FEE,
  flipBit,
  followed,
  forged,
  inputOf,
  LONG,
  PROGRAM,
  when,
  withRelay,
} from "../lib/long-runs.ts";
import { eventsOf } from "../lib/market.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { until } from "../lib/until.ts";
import type { WorkerProcess } from "../lib/worker.ts";

useSimulation();

describeScenarios(
  "long runs whose segments are confirmed",
  con("1"),
  (stage) => {
    let conun: Conun;
    let workers: WorkerProcess[];

    before(async () => {
      const relayed = await withRelay(stage().market);
      conun = relayed.conun;
      workers = [relayed.worker, ...(await stage().market.staff(forProofs("bob")))];
    });

    const signal = (name): void => {
      for (const worker of workers) worker.signal(name);
    };
    afterEach(() => signal("SIGCONT"));

    async function pass(seconds: number): Promise<void> {
      await stage().market.request("evm_increaseTime", seconds);
      await stage().market.request("evm_mine");
    }

    /** A new owner acts while the honest workers stand still. It then withdraws, so that it is never drawn. */
    async function stranger(act: (hand: Hand) => Promise<unknown>): Promise<string> {
      const { market } = stage();
      const hand = await Hand.hire(market, con("20"));
      await act(hand);
      await revoke(hand.client, { allotmentId: hand.allotment });
      signal("SIGCONT");
      return hand.address;
    }

    async function posted(segments: number, options = {}) {
      signal("SIGSTOP");
      const inputs = [inputOf(segments)];
      const job = await conun.map(PROGRAM, inputs, { ...LONG, ...options });
      return { inputs, job, run: await conun.startLongRun(job, { budget: BUDGET }) };
    }

    const laterJob = async (run: LongRun, at: number): Promise<Job> =>
      (await when(run, `job ${at}`, ({ jobs }) => jobs.length > at)).jobs[at];

    async function expectConfirmed(run: LongRun, inputs) {
      const state = await when(run, "the end", ({ status }) => status === "finished");
      await expectResults(run, inputs);
      const histories = await Promise.all(
        state.jobs.map(async (job) =>
          (await job.state()).timeline.map(({ name, log }) => `${log.blockNumber} ${name}`),
        ),
      );
      expect(state.confirmed, histories.join("\n")).to.equal(state.segments);
      return state;
    }

    it("pays for each segment twice, and says so in the results", async () => {
      const before = await conun.balance();
      const inputs = [inputOf(2), inputOf(0.1)];
      const job = await conun.map(PROGRAM, inputs, LONG);
      const run = await conun.startLongRun(job, { budget: BUDGET });
      const { segments, jobs, distrusted } = await expectConfirmed(run, inputs);
      expect(distrusted).to.deep.equal([]);
      expect(jobs.reduce((all, { spec }) => all + Number(spec.taskCount), 0)).to.equal(2 * segments);
      const results = await job.gather({ check: false });
      expect(results.map(({ confirmed }) => confirmed)).to.deep.equal([segments - 1, 1]);
      await expectRefunded(conun, run, before);
    });

    it("promises confirmations in the plan", async () => {
      const estimate = await conun.estimate(PROGRAM, [inputOf(0.1)], LONG);
      const measured = { meanSteps: 1n, seconds: 1, segments: { steps: 1n, seconds: 1, checkpointBytes: 1 } };
      const plan = (options) => longPlan({ config: {} }, conun, { ...estimate, measured }, BUDGET, options);
      expect(await plan({})).to.include("a second owner confirms");
      const inLab = { config: {} };
      noteLab(inLab, true);
      expect(await longPlan(inLab, conun, { ...estimate, measured }, BUDGET, {}))
        .to.match(/thread-hours.*a second machine confirms/s)
        .and.not.match(/CON|gas|refund/);
    });

    it("confirms a segment that the only other owner has audited", async () => {
      const { inputs, run } = await posted(0.1, { auditRate: 1 });
      signal("SIGCONT");
      await expectConfirmed(run, inputs);
    });

    it("replaces a forged ending that is final already", async () => {
      const { inputs, job, run } = await posted(1.5);
      const forger = await stranger(async (hand) => {
        await hand.answer(job, await forged(job, endAtOnce));
        await when(run, "the forgery is final", ({ tasks }) => tasks[0].segments[0].result?.final === true);
        expect(await job.resultsOf(0n).catch((error) => error)).to.include({ code: "TASK_CONTINUES" });
      });
      expect((await expectConfirmed(run, inputs)).distrusted).to.deep.equal([forger]);
      const { output } = await run.result(0);
      const later = await conun.attach(job.id);
      const delivered = await Array.fromAsync(later.results({ check: false }));
      expect([...delivered, ...(await later.resultsOf(0n))].map((one) => one.output)).to.deep.equal([output, output]);
    });

    it("does not count a forger that confirms itself, and audits the next job", async () => {
      const { inputs, job, run } = await posted(0.1);
      await stranger(async (hand) => {
        const said = await forged(job, endAtOnce);
        await hand.answer(job, said);
        await hand.answer(await laterJob(run, 1), said);
        expect((await laterJob(run, 2)).spec.auditRate).to.equal(1_000_000);
        expect(await run.state()).to.include({ status: "running", confirmed: 0 });
      });
      await expectConfirmed(run, inputs);
    });

    it("posts a segment again whose worker falls silent after committing", async () => {
      const { inputs, job, run } = await posted(0.1, { limits: { ...LONG.limits, steps: 2n ** 35n } });
      await stranger(async (hand) => {
        await hand.commit(await hand.claim(job), await forged(job, endAtOnce));
        await pass(121);
      });
      await expectConfirmed(run, inputs);
      expect((await job.gather())[0]).to.include({ code: 0, final: true });
      expect((await job.state()).batches.get(0n).assignments.map(({ status }) => status)).to.deep.equal(["committed"]);
    });

    it("delivers a task whose first worker withholds its outputs", async () => {
      const { inputs, job, run } = await posted(0.1);
      await stranger(async (hand) => hand.answer(job, await forged(job, endAtOnce), { publish: false }));
      const [{ output }] = await job.gather({ check: false, timeouts: { outputs: 0 } });
      await expectConfirmed(run, inputs);
      expect(output).to.deep.equal((await run.result(0)).output);
    });

    it("ends unconfirmed if the only other owner is offline, and stays finished when a new one arrives", async () => {
      const { inputs, run } = await posted(0.1);
      workers[0].signal("SIGCONT");
      await laterJob(run, 1);
      await pass(121);
      expect(await followed(run)).to.include({ status: "finished", segments: 1, confirmed: 0 });
      await expectResults(run, inputs);
      await stranger(async () => {
        const { status, spent } = await (await (await conun.attach(run.id)).longRun()).state();
        expect([status, spent < 2n * FEE]).to.deep.equal(["finished", true]);
      });
    });

    const attemptIn = async (job: Job) => (await job.state()).batches.get(0n).assignments[0];
    const challengeIn = (job: Job) =>
      until("the challenge", async () => (await attemptIn(job)).contests > 0, { context: () => stage().market.logs });

    it("has a forgery challenged that continues a discarded checkpoint, and shows the deadlines", async () => {
      const { inputs, job, run } = await posted(1.5, { timeouts: { verify: 3_600, execute: 3_600 } });
      const hand = await Hand.hire(stage().market, con("20"));
      await hand.answer(job, await forged(job, flipBit));
      const descendant = await laterJob(run, 1);
      const seat = await hand.claim(descendant);
      await revoke(hand.client, { allotmentId: hand.allotment });
      signal("SIGCONT");
      await challengeIn(job);
      await when(run, "another branch", ({ tasks }) => tasks[0].segments.every((one) => one.job.id !== descendant.id));
      const said = await forged(descendant, endAtOnce);
      await hand.reveal(seat, said, await hand.commit(seat, said), await hand.publish(descendant.spec, said));
      await challengeIn(descendant);

      const ids = (await run.state()).jobs.map(({ id }) => id);
      const open = async (jobs) => openDisputes(conun.client, await job.state(), jobs, new AbortController().signal);
      const disputes = await open(ids);
      expect(new Set(disputes.map(({ jobId }) => jobId))).to.deep.equal(new Set([job.id, descendant.id]));
      expect((await open(undefined)).map(({ jobId }) => jobId)).to.not.include(descendant.id);
      expect(disputesText(disputes)).to.match(/open disputes.*\n.*deadline.*\n0x\w{8} +0 +worker +\d{4}-/i);
      const { timestamp } = await conun.client.provider.getBlock("latest");
      await pass(disputes.at(-1).deadline - timestamp + 1);
      await until("the refutations", async () => (await open(ids)).length === 0);
      expect(await attemptIn(descendant)).to.include({ status: "refuted", earned: undefined });
      await pass(4_000);
      await expectConfirmed(run, inputs);
    });

    it("has a corrupted checkpoint challenged by the worker that confirms it, and drops what was built on it", async () => {
      const { inputs, job, run } = await posted(2, { timeouts: { verify: 3_600 } });
      let descendant: Job;
      const forger = await stranger(async (hand) => {
        await hand.answer(job, await forged(job, flipBit));
        descendant = await laterJob(run, 1);
      });
      const attempt = () => attemptIn(job);
      const isChallenged = ({ contests, status }) => contests > 0 || status === "refuted";
      await until("the challenge", async () => isChallenged(await attempt()), { context: () => stage().market.logs });
      const { tasks } = await when(run, "the last segment", ({ tasks }) => tasks[0].status === "ended");
      expect(tasks[0].segments.map(({ job }) => job.id)).to.not.include(descendant.id);
      await pass(4_000);
      await expectConfirmed(run, inputs);
      await until("the refutation", async () => (await eventsOf(job, "AssignmentRefuted")).length > 0);
      expect(await attempt()).to.include({ owner: forger, status: "refuted", earned: undefined });
    });
  },
  { chain: { fillTimeout: 5, revealFloor: 60 } },
);
