import { setTimeout as sleep } from "node:timers/promises";
import { con } from "@conun/sdk";
import { expect } from "chai";
import { whenEvents } from "../../../test/lib/market.ts";
import { useSimulation } from "../../../test/lib/simulation/mocha.ts";
import { until } from "../../../test/lib/until.ts";
import { parseConfig } from "../../src/config/load.ts";
import { SeatTasks } from "../../src/fleet/seat-tasks.ts";
import { rulesOf } from "../../src/idle/rules.ts";
import { createLog } from "../../src/log.ts";
import { Drafts } from "../../src/services/work/drafts.ts";
import { HandOver } from "../../src/sleep/hand-over.ts";
import { KeepAwake } from "../../src/sleep/keep-awake.ts";
import type { SuspendListener } from "../../src/sleep/power.ts";
import { gatedWorker } from "../lib/gated.ts";
import { jobOf } from "../lib/samples.ts";
import { CountingBlocker } from "../lib/sleep.ts";
import { primesUpTo, Stage } from "../lib/stage.ts";

useSimulation();

const JOB = { inputs: primesUpTo(100, 200), batchSize: 2, commitTimeout: 600 };

describe("a machine with a sleep timer", function () {
  this.timeout(300_000);
  let stage: Stage;
  let blocker: CountingBlocker;
  let listener: SuspendListener;
  let warnings: string[];
  const log = { info: () => undefined, warn: (_facts, message) => warnings.push(message) };

  const post = async (options) => stage.attach((await stage.post(options)).jobId);
  const power = () => ({ blocker, watchSuspends: (one) => (listener = one) });
  const hire = (config = {}) => gatedWorker(stage, 1, config, undefined, { power: power() });
  const locksAre = (count) => until(`${count} locks are held`, () => blocker.held === count);
  const events = async (job) => (await job.state()).timeline.map(({ name }) => name);

  before(async () => {
    stage = await Stage.open();
    await stage.staff(1, 2, con("1000"), con("1000"));
  });
  beforeEach(() => {
    blocker = new CountingBlocker();
    warnings = [];
  });
  after(() => stage?.close());

  it("stays awake while its worker computes and has a result to defend, and no longer", async () => {
    await using ada = await hire();
    await sleep(3_000);
    expect(blocker.asked).to.equal(0);
    const job = await post(stage.provable({ ...JOB, challengeWindow: 100 }));
    await locksAre(1);
    blocker.isAllowed = false;
    await locksAre(0);
    blocker.isAllowed = true;
    await locksAre(1);
    ada.release();
    await whenEvents(job, "ResultRevealed");
    await sleep(80_000);
    expect([blocker.held, blocker.asked]).to.deep.equal([1, 2]);
    await locksAre(0);
    expect(await events(job)).to.include("BatchSettled");
  });

  it("is left alone if its owner says so, and once its worker has stopped", async () => {
    const job = await post(JOB);
    for (const keep_awake of [false, true]) {
      await using ada = await hire({ run: { keep_awake }, work: { claim: "after" } });
      await until("a task runs", () => ada.waiting.size > 0);
      await sleep(3_000);
      expect(blocker.held).to.equal(keep_awake ? 1 : 0);
    }
    expect(blocker.held).to.equal(0);
    await job.cancel();
  });

  it("hands its claim back before a suspend, and takes work only after waking", async () => {
    await using ada = await hire();
    const first = await post(JOB);
    await whenEvents(first, "BatchClaimed");
    await listener.beforeSuspend(30_000);
    expect(await events(first)).to.include("AssignmentReleased");
    expect(ada.waiting.size).to.equal(0);
    await first.cancel();
    ada.release();
    const second = await post(JOB);
    await sleep(10_000);
    expect(await events(second)).to.not.include("BatchClaimed");
    listener.afterSuspend();
    await whenEvents(second, "BatchSettled");
  });

  it("stays awake while it computes as a fleet node, and hands its tasks back before a suspend", async () => {
    const loading = Promise.withResolvers();
    const pool = { start: async () => {}, stop: async () => {}, load: () => loading.promise, pids: [] };
    const said = [];
    const seat = new SeatTasks({
      ...{ power: power(), stateDir: stage.folder(), log: createLog("silent") },
      ...{ say: ({ type, hold, task }) => said.push([type, hold?.reason ?? task]), openPool: () => pool },
    });
    seat.hear({ type: "policy", policy: { rules: rulesOf(parseConfig({}).run), cores: 1, memoryMiB: 1 } });
    seat.hear({ type: "program", id: "one" }, new Uint8Array(0));
    await sleep(3_000);
    expect(blocker.asked).to.equal(0);
    seat.hear({ type: "task", task: 0, program: "one" });
    await locksAre(1);
    said.length = 0;
    const ready = listener.beforeSuspend(5_000);
    seat.hear({ type: "task", task: 1, program: "one" });
    await ready;
    listener.afterSuspend();
    expect(said).to.deep.equal([
      ["state", "paused"],
      ["back", 0],
      ["back", 1],
      ["state", undefined],
    ]);
    await seat.stop();
    expect(blocker.held).to.equal(0);
  });

  it("reports a refused lock once, and asks again each minute", async () => {
    blocker.refusal = "Access denied";
    const keepAwake = new KeepAwake({ blocker, isNeeded: () => true, log });
    keepAwake.start();
    await sleep(90_000);
    expect([blocker.asked, warnings]).to.deep.equal([2, ["cannot keep this machine awake"]]);
    blocker.refusal = undefined;
    await locksAre(1);
    await keepAwake.stop();
  });

  describe("before a suspend", () => {
    function handOverWith({ saveTasks = async (_signal) => {}, config = {} }) {
      const drafts = new Drafts();
      const draft = drafts.add({ job: jobOf(), batch: 0n, tasks: 1, mode: "run-first" });
      const loop = { rounds: 0, wake: () => loop.rounds++ };
      const handOver = new HandOver({
        ...{ config: parseConfig(config), drafts, log, loop, saveTasks, signal: new AbortController().signal },
        isPublishing: () => false,
      });
      return { draft, drafts, handOver, loop };
    }

    it("lets tasks run until they are saved", async () => {
      const saving = Promise.withResolvers<void>();
      const { draft, handOver } = handOverWith({ saveTasks: () => saving.promise });
      const ended = handOver.beforeSuspend(30_000);
      await sleep(20_000);
      handOver.round();
      expect([draft.stage, handOver.isSuspending]).to.deep.equal(["running", true]);
      saving.resolve();
      await ended;
      expect([draft.stage, warnings]).to.deep.equal(["ended", []]);
    });

    it("drops them in time if saving hangs or fails", async () => {
      for (const saveTasks of [() => new Promise(() => {}), () => Promise.reject(new Error("Storage is down."))]) {
        const { draft, handOver } = handOverWith({ saveTasks });
        await handOver.beforeSuspend(5_000);
        expect([draft.stage, warnings.splice(0)]).to.deep.equal(["ended", ["tasks were not saved before the suspend"]]);
      }
    });

    it("drops a batch that begins late, and does not wait for ever for a release", async () => {
      const { draft, drafts, handOver } = handOverWith({});
      draft.hold({ slot: 0, turn: 0, deadline: 1, block: 1 });
      await handOver.beforeSuspend(5_000);
      expect(warnings).to.deep.equal(["not all batches were given up before the suspend"]);
      const late = drafts.add({ job: jobOf(), batch: 1n, tasks: 1, mode: "run-first" });
      handOver.round();
      expect(late.stage).to.equal("ended");
    });

    it("waits for a release and for a whole round after it, however quickly rounds pass", async () => {
      const { draft, handOver, loop } = handOverWith({});
      const spinning = setInterval(loop.wake, 25);
      draft.hold({ slot: 0, turn: 0, deadline: 1, block: 1 });
      let endedIn: number;
      const ended = handOver.beforeSuspend(30_000).then(() => (endedIn = loop.rounds));
      await sleep(5_000);
      clearInterval(spinning);
      expect([draft.stage, endedIn]).to.deep.equal(["failed", undefined]);
      draft.end();
      const releasedIn = loop.rounds;
      expect(await ended).to.be.at.least(releasedIn + 2);
      expect(warnings).to.deep.equal([]);
    });

    it("waits for the claim of a running batch that is on its way, and hands it back", async () => {
      const { draft, handOver } = handOverWith({});
      draft.awaitsClaim = true;
      const ended = handOver.beforeSuspend(30_000);
      await sleep(5_000);
      draft.hold({ slot: 0, turn: 0, deadline: 1, block: 1 });
      await sleep(1_000);
      expect(draft.stage).to.equal("failed");
      draft.end();
      await ended;
      expect(warnings).to.deep.equal([]);
    });

    it("leaves a coordinator its batches", async () => {
      const { draft, handOver } = handOverWith({ config: { fleet: { enabled: true } } });
      await handOver.beforeSuspend(5_000);
      expect([draft.stage, warnings]).to.deep.equal(["running", []]);
    });
  });
});
