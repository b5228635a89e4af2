import { pin, TrapReason } from "@conun/vm";
import { isResumable, MAX_CHECKPOINT_BYTES, resumable } from "@conun/vm/internal";
import { expect } from "chai";
import { mixed, mixer, mixerInput, readMixed } from "../../test/lib/programs.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { withCustomSection } from "../../vm/src/wasm/sections.ts";
import { program } from "../../vm/test/lib/programs.ts";
import { ConunError, con, getJob } from "../src/index.ts";
import { isQuickToPin, pinCached } from "../src/node/pin-cached.ts";
import { pinBy } from "../src/pinning.ts";
import { decodeExtension, ORDINARY_STEPS, PROVABLE_STEPS } from "../src/protocol/index.ts";
import { THREAD_RUNTIME } from "../src/requester/local/runtime.ts";
import { gasFor } from "../src/requester/segments/funds.ts";
import { Bench } from "./support/bench.ts";

useSimulation();

const NOTHING = new Uint8Array();
const outOfSteps = (steps) => ({ kind: "trapped", code: TrapReason.outOfSteps, steps, output: NOTHING, log: NOTHING });
const inputs = (count) => Array.from({ length: count }, (_, task) => mixerInput(10, task));

/** Four threads on which every task outlasts a slice of some seconds, and then runs until the test ends it. */
function slowRuntime(seconds = 3) {
  const held = [];
  const run = async (task) => {
    if (task.limits.steps < PROVABLE_STEPS) return { ...outOfSteps(task.limits.steps), seconds };
    const { promise, resolve, reject } = Promise.withResolvers();
    task.signal.addEventListener("abort", () => reject(task.signal.reason));
    held.push({
      signal: task.signal,
      finish: () => resolve(THREAD_RUNTIME.run(task)),
      overrun: () => resolve(outOfSteps(task.limits.steps)),
      close: () => reject(new Error("the runtime was closed")),
    });
    return promise;
  };
  return { threads: 4, run, held };
}

describe("posting a job while its trial tasks run", function () {
  this.timeout(60_000);
  let bench: Bench;
  before(async () => {
    bench = await Bench.start();
  });
  after(() => bench.stop());

  async function connect() {
    const runtime = slowRuntime();
    const conun = await bench.conun(0, { deployment: bench.deployment, runtime });
    const account = (job) => getJob(conun.client, { jobId: job.id });
    return { conun, held: runtime.held, account };
  }

  it("hashes a loaded program once for all its jobs", async () => {
    const conun = await bench.conun(0, { deployment: bench.deployment });
    const loaded = await conun.load(withCustomSection(mixer, "filling", new Uint8Array(2 ** 20)));
    const first = await conun.prepare(loaded, inputs(1), { seed: 0 });
    loaded.bytes.fill(1, -8); // hashing it again would give another manifest
    expect((await conun.prepare(loaded, inputs(1), { seed: 0 })).spec.manifestDigest).to.equal(
      first.spec.manifestDigest,
    );
  });

  it("posts single tasks at the highest limit, and tops up the starter budget after the first success", async () => {
    const { conun, held, account } = await connect();
    const prepared = await conun.prepare(mixer, inputs(300), { postEarly: "starter" });
    expect([...prepared.trial.running.keys()]).to.deep.equal([0, 1, 2, 299]);
    const job = await conun.submit(prepared);
    expect(job.spec).to.deep.include({ version: 2, batchSize: 1, budget: 256n * prepared.cost.worstCase });
    expect(job.spec.limits.steps).to.equal(PROVABLE_STEPS);
    // A third of 2 x 10^9 steps in 3 s, as a power of two.
    expect(decodeExtension(job.spec)).to.include({ replaySpeed: 256_000_000n, backupDelay: 14 });
    expect((await account(job)).free).to.equal(job.spec.budget);
    held[0].finish();
    await until("the top-up", async () => (await account(job)).free === prepared.cost.tiedUp);
    expect(readMixed((await prepared.trial.running.get(0)).output)).to.equal(mixed(10, 0));
    prepared.trial.stop();
    expect(await prepared.trial.ended).to.equal(undefined);
  });

  it("lets a large job wait some seconds longer for a measured step limit", async () => {
    const limitOf = async (count) => {
      const { conun, held } = await connect();
      const onMeasuring = ({ seconds, isOver }) => {
        if (seconds > 0 && !isOver) for (const task of held) task.finish();
      };
      const options = { budget: con("5000"), postEarly: "whole", checkpoints: false, onMeasuring };
      const { spec, trial } = await conun.prepare(mixer, inputs(count), options);
      trial?.stop();
      return spec.limits.steps;
    };
    expect(await limitOf(9)).to.equal(PROVABLE_STEPS);
    expect(Number(await limitOf(26_000))).to.be.below(1e9);
  });

  it("refuses a step limit that the market would refuse, before anything is measured or stored", async () => {
    const { conun } = await connect();
    const unread = { [Symbol.iterator]: () => expect.fail("the inputs were read") };
    for (const [options, text] of [
      [{ limits: { steps: 2n ** 40n } }, `from 1 to ${PROVABLE_STEPS}`],
      [{ limits: { steps: PROVABLE_STEPS + 1n }, resolver: "votes", replicas: 1 }, `from 1 to ${PROVABLE_STEPS}`],
      [{ limits: { steps: 0n } }, "from 1 to"],
      [{ limits: { steps: PROVABLE_STEPS }, batchSize: 257 }, "257 tasks"],
    ]) {
      const error = await conun.map(mixer, unread, options).catch((one) => one);
      expect(`${error.code} ${error.message}`).to.contain("ARGUMENT_INVALID").and.contain(text);
    }
    const { spec } = await conun.map(mixer, inputs(1), { limits: { steps: PROVABLE_STEPS }, batchSize: 256 });
    expect(spec.resolver).to.equal(bench.deployment.disputeGame);
  });

  it("cancels the job when a trial task never ends, and tells whoever waits for it", async () => {
    const { conun, held } = await connect();
    const before = await conun.balance();
    const job = await conun.map(mixer, inputs(9), { budget: con("1"), checkpoints: false });
    expect(await conun.balance()).to.equal(before - con("1"));
    held[1].overrun();
    const error = await job.gather().catch((one) => one);
    expect(error).to.include({ code: "TASK_TOO_LONG" });
    expect(error.details).to.include({ jobId: job.id, task: 1 });
    expect(error.message).to.contain("was cancelled");
    expect(await conun.balance()).to.equal(before);
    expect(held.map(({ signal }) => signal.aborted)).to.deep.equal([true, true, true, true]);
  });

  it("cancels the job if the caller refuses the ended trial, and does not post one that is refused already", async () => {
    const { conun, held, account } = await connect();
    const costs = [];
    const onTrialEnded = ({ tasks }, expected) => {
      costs.push(expected);
      throw new ConunError({ code: "PROGRAM_FAILED", message: `${tasks} failed`, hint: "", exitCode: 9 });
    };
    const options = { budget: con("1"), postEarly: "whole", checkpoints: false, onTrialEnded };
    const job = await conun.map(mixer, inputs(9), options);
    for (const task of held.splice(0)) task.finish();
    expect((await job.wait().catch((one) => one)).message).to.match(/was cancelled.* 4 failed$/);
    expect((await account(job)).free).to.equal(0n);
    // By the tasks' few steps, not by the lower bound of the plan.
    expect(Number(costs[0]) / Number(9n * job.spec.taskFee)).to.be.within(1, 1.2);

    const prepared = await conun.prepare(mixer, inputs(9), options);
    for (const task of held) task.finish();
    await prepared.trial.ended.catch(() => undefined);
    expect((await conun.submit(prepared).catch((one) => one)).message).to.equal("4 failed");
    expect(await conun.resume(prepared)).to.equal(undefined);
  });

  it("neither cancels nor tops up a job whose trial was interrupted", async () => {
    const { conun, held, account } = await connect();
    const prepared = await conun.prepare(mixer, inputs(300), { postEarly: "starter" });
    const job = await conun.submit(prepared);
    held[0].close();
    expect(await prepared.trial.ended).to.equal(undefined);
    await job.fund(1n); // payments take turns, so an earlier one would be mined by now
    expect((await account(job)).free).to.equal(job.spec.budget + 1n);
  });

  describe("with checkpoints", () => {
    const ENDLESS = [mixerInput(-1, 1), mixerInput(-1, 2)];
    const plain = pin(mixer).id;
    /** The plain program is slow. The resumable one really saves a checkpoint, seemingly at 10^9 steps a second. */
    async function connectLong(onSlice = () => undefined, sliceSeconds = 3) {
      const slow = slowRuntime(sliceSeconds);
      const run = async (task) => {
        if (task.program.id === plain) return slow.run(task);
        onSlice();
        const result = await THREAD_RUNTIME.run({ ...task, limits: { ...task.limits, steps: 2n ** 27n } });
        return { ...result, seconds: Number(result.steps) / 1e9 };
      };
      return { conun: await bench.conun(0, { deployment: bench.deployment, runtime: { ...slow, run } }), ...slow };
    }

    it("a budget alone gives segments of two minutes, and cancelling returns all of it", async () => {
      const { conun, held } = await connectLong();
      const before = await conun.balance();
      const job = await conun.map(mixer, ENDLESS, { budget: con("5") });
      expect(held.map(({ signal }) => signal.aborted)).to.deep.equal([true, true]);
      expect(isResumable(await job.program())).to.equal(true);
      expect(Number(job.spec.limits.steps)).to.be.closeTo(120e9, 1e6);
      expect([job.spec.batchSize, job.spec.limits.outputBytes]).to.deep.equal([1, BigInt(MAX_CHECKPOINT_BYTES)]);
      expect(decodeExtension(job.spec).backupDelay).to.be.within(150, 160);
      const { left } = await (await job.longRun()).state();
      expect([job.spec.budget + left, await conun.balance()]).to.deep.equal([con("5"), before - con("5")]);
      expect(await job.cancel()).to.deep.equal({ refunded: con("5"), running: 0 });
      expect(await conun.balance()).to.equal(before);
    });

    it("takes one checkpoint while the trial still runs, and stores only the resumable program", async () => {
      pinBy(pinCached, isQuickToPin);
      const trialsAtSlice = [];
      const { conun, held } = await connectLong(() => trialsAtSlice.push(held.map(({ signal }) => signal.aborted)));
      const stored = [];
      const onProgramStored = (bytes) => stored.push(bytes);
      const { spec } = await conun.prepare(mixer, ENDLESS, { budget: con("5"), checkpoints: {}, onProgramStored });
      expect(trialsAtSlice).to.deep.equal([[false, false]]);
      expect([spec.programId, stored]).to.deep.equal([pin(resumable(mixer)).id, [resumable(mixer).length]]);
    });

    it("drops that checkpoint if the tasks end within the trial", async () => {
      pinBy(pinCached, isQuickToPin);
      const { conun, held } = await connectLong(() => {
        for (const one of held) one.finish();
      }, 0);
      const { spec, measured } = await conun.prepare(mixer, inputs(2), { budget: con("5"), checkpoints: {} });
      expect([spec.programId, measured.segments, measured.results.length]).to.deep.equal([plain, undefined, 2]);
    });

    it("a small budget shortens the segments; one that is too small for any is named when the task does not end", async () => {
      const { conun, held } = await connectLong();
      const { spec, cost } = await conun.prepare(mixer, ENDLESS, { budget: con("5"), checkpoints: {} });
      const half = await conun.prepare(mixer, ENDLESS, { budget: 4n * cost.tiedUp, checkpoints: {} });
      expect(Number(half.spec.limits.steps) / Number(spec.limits.steps)).to.be.closeTo(0.5, 0.01);
      const onCheckpointsRefused = () => held.at(-1).overrun();
      const error = await conun
        .prepare(mixer, ENDLESS, { budget: cost.tiedUp / 10n, checkpoints: {}, onCheckpointsRefused })
        .catch((one) => one);
      expect([error.code, error.message]).to.satisfy(
        ([code, text]) => code === "BUDGET_TOO_SMALL" && text.includes("that checkpoints need"),
      );
    });

    it("funding adds to the run, and leaving returns its money", async () => {
      const { conun } = await connectLong();
      const before = await conun.balance();
      const job = await conun.map(mixer, ENDLESS, { budget: con("5") });
      const run = await job.longRun();
      const { left, gas } = await run.state();
      expect(gas).to.be.within(1n, 2n * (await conun.longRunGas(job.spec, con("5"))));
      await job.fund(con("1"));
      expect([(await run.state()).left, (await job.state()).funded]).to.deep.equal([left + con("1"), job.spec.budget]);
      await job.leave({ closeOnly: true });
      expect(await conun.balance(run.account)).to.equal(left + con("1"));
      await job.leave();
      expect(await conun.balance()).to.equal(before);
    });

    it("where CON pays for gas, a run's gas is at most a quarter of its budget", async () => {
      const { conun } = await connectLong();
      const { spec } = await conun.estimate(mixer, ENDLESS, { budget: con("5") });
      const client = { ...conun.client, deployment: { ...conun.client.deployment, exchange: conun.address } };
      const free = { ...spec, taskFee: 1n, maxStepPrice: 0n };
      const least = await gasFor(client, free, 10n ** 6n);
      expect(await gasFor(client, free, 40n * least)).to.equal(10n * least);
    });

    it("prepare plans no checkpoints unless they are asked for and the signer can control a run", async () => {
      const { conun } = await connectLong();
      const { measured } = await conun.estimate(mixer, ENDLESS, { budget: con("5") });
      expect(measured.segments).to.not.equal(undefined);
      const refusals = [];
      const usual = { budget: con("5"), postEarly: "whole", onCheckpointsRefused: ({ code }) => refusals.push(code) };
      const expectPlain = async (options) => {
        const { spec, runBudget, trial } = await conun.prepare(mixer, inputs(9), { ...usual, ...options });
        trial.stop();
        expect([spec.programId, spec.budget, runBudget]).to.deep.equal([plain, con("5"), undefined]);
      };
      await expectPlain({});
      await expectPlain({ measured });
      expect(refusals).to.deep.equal([]);

      const { signer } = conun.client;
      const { signTypedData } = signer;
      signer.signTypedData = async () => "0x"; // as a contract wallet may
      try {
        await expectPlain({ checkpoints: {} });
        await expectPlain({ checkpoints: {}, measured });
        expect(refusals).to.deep.equal(["RUN_KEY_INVALID", "RUN_KEY_INVALID"]);
        const before = await conun.balance();
        const insisting = conun.map(mixer, ENDLESS, { ...usual, checkpoints: { seconds: 9 } });
        expect(await insisting.catch((one) => one)).to.include({ code: "RUN_KEY_INVALID" });
        expect(await conun.balance()).to.equal(before);
      } finally {
        signer.signTypedData = signTypedData;
      }
    });

    it("a key posts and funds once", async () => {
      const { conun } = await connectLong();
      const before = await conun.balance();
      const options = { budget: con("5"), key: "long" };
      const job = await conun.map(mixer, ENDLESS, options);
      expect(job.spec.limits.steps).to.equal(120n * ORDINARY_STEPS);
      expect((await conun.map(mixer, ENDLESS, options)).id).to.equal(job.id);
      expect(await conun.balance()).to.equal(before - con("5"));
    });

    it("a large state is found although its reserve leaves the first slice few steps to fill it", async () => {
      const filling = program(`(func (export "_start") (local $at i32)
        (drop (memory.grow (i32.const 4200)))
        (loop $fill
          (i64.store (local.tee $at (i32.add (local.get $at) (i32.const 8))) (i64.const 7))
          (br_if $fill (i32.lt_u (local.get $at) (i32.const 275000000))))
        (loop $ever (br $ever)))`);
      const slow = slowRuntime();
      const run = (task) =>
        task.isResumable ? THREAD_RUNTIME.run(task) : Promise.resolve(outOfSteps(task.limits.steps));
      const conun = await bench.conun(0, { deployment: bench.deployment, runtime: { ...slow, run } });
      const options = { budget: con("5"), key: "large", checkpoints: { steps: 2_230_000_000n } };
      expect(await conun.estimate(filling, [""], options).catch((one) => one)).to.include({ code: "STATE_TOO_LARGE" });
    });

    it("a segment length is refused where there can be no checkpoints", async () => {
      const { conun } = await connectLong();
      for (const [options, why] of [
        [{ budget: undefined }, "need a budget"],
        [{ resolver: "votes", replicas: 1 }, "need an optimistic job"],
        [{ prepaid: true }, "prepaid balance"],
        [{ limits: { seconds: 5 } }, "limit on a task's steps"],
        [{ checkpoints: { seconds: 0 } }, "positive"],
        [{ checkpoints: { steps: PROVABLE_STEPS + 1n } }, `1 to ${PROVABLE_STEPS} steps`],
      ]) {
        const asked = { budget: con("1"), checkpoints: { seconds: 9 }, ...options };
        expect((await conun.estimate(mixer, ENDLESS, asked).catch((one) => one)).message).to.contain(why);
      }
    });
  });

  for (const [why, count, options, tried] of [
    ["nobody has named a budget", 9, {}, 4],
    ["the budget does not hold all tasks at the highest limit", 9, { budget: con("0.5") }, 4],
    ["the bond would be too high", 9, { budget: con("90"), price: { stepPrice: con("0.001") } }, 4],
    ["the job has a key", 9, { budget: con("1"), key: "once" }, 2],
    ["it is a quorum job", 9, { budget: con("1"), resolver: "votes", replicas: 1 }, 4],
    ["the trial has all tasks", 4, { budget: con("1") }, 4],
  ]) {
    it(`measures to the end, on several threads, if ${why}`, async () => {
      const { conun, held } = await connect();
      let measured: unknown;
      const awaited = [];
      // The first report comes a second after the point at which the job could have been posted.
      const onMeasuring = ({ seconds, isOver }) => {
        if (seconds > 0 && !isOver) for (const task of held) task.finish();
      };
      const job = await conun.map(mixer, inputs(count), {
        ...options,
        checkpoints: false,
        onMeasuring,
        onTrialAwaited: (needed) => awaited.push(needed > con("0.6") && needed < con("0.61")),
        onMeasured: (one) => (measured = one),
      });
      expect(measured).to.include({ tasks: tried, cut: false });
      expect(awaited).to.deep.equal(options.budget === con("0.5") ? [true] : []);
      expect(Number(job.spec.limits.steps)).to.be.at.most(10_000_000);
    });
  }
});
