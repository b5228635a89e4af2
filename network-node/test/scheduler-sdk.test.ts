import { rejects } from "node:assert/strict";
import { type Job, runJob } from "@conun/sdk";
import { weiOfThreadMicros } from "@conun/sdk/internal";
import { type Conun, developmentAddress } from "@conun/sdk/node";
import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { programOf, SdkLab, TASK_MICROS } from "./lib/scheduler-sdk.ts";

const [DOUBLE, SUM, SEED] = [programOf("double"), programOf("sum"), programOf("seed")];

const costOf = (tasks) => weiOfThreadMicros(tasks * TASK_MICROS);
const textsOf = async (job: Job, options = {}) => (await job.gather(options)).map((result) => result.text().trim());

describe("the SDK on a lab's scheduler", function () {
  this.timeout(30_000);
  let lab: SdkLab;
  let conun: Conun;

  const hasStarted = (task) => until(task, () => lab.started.includes(task));

  beforeEach(async () => {
    lab = await new SdkLab().start();
    conun = lab.connect();
  });
  afterEach(() => lab[Symbol.asyncDispose]());

  describe("a map", () => {
    it("gives its results and its bill, also to a later connection of its user", async () => {
      async function* inputs() {
        for (let index = 0; index < 1_100; index++) yield index % 2 === 0 ? `${index}` : new Blob([`${index}`]);
      }
      const job = await conun.map(DOUBLE, inputs(), { onWarning: expect.fail });
      const doubled = Array.from({ length: 1_100 }, (_, index) => `${2 * index}`);
      for await (const _ of job.results({ check: false })) break;
      expect(await textsOf(job, { check: false })).to.deep.equal(doubled);
      expect(await job.settle()).to.include({ spent: costOf(1_100), refunded: 0n });

      const attached = await lab.connect().attach(job.id);
      expect([attached.spec.taskCount, await textsOf(attached)]).to.deep.equal([1_100n, doubled]);
      expect(lab.started).to.have.length(1_100);
      await rejects(attached.verify(), { code: "ARGUMENT_INVALID", message: /scheduler runs job .* `verify`/ });
    });

    it("has its results checked as a reader asks, also long after its end", async () => {
      const { id } = await conun.map(DOUBLE, ["1", "2", "3"]);
      const job = await lab.connect().attach(id);
      await job.wait();
      const results = await job.gather({ check: { share: 1 } });
      expect(results.map(({ check }) => check)).to.deep.equal(["sampled", "sampled", "sampled"]);
      expect([lab.started.length, (await job.settle()).spent]).to.deep.equal([6, costOf(6)]);
    });

    it("compares the runs of its checks with its own function", async () => {
      const compared = [];
      const compare = (a, b, task) => compared.push([task, a.text(), b.text()]) > 0;
      await (await conun.map(DOUBLE, ["4"], { compare })).gather({ check: { share: 1 } });
      expect(compared).to.deep.equal([[0, "8\n", "8\n"]]);
    });

    it("draws new random numbers, unless it gets a job's seed", async () => {
      const [first, second] = [await conun.map(SEED, ["", ""]), await conun.map(SEED, ["", ""])];
      const again = await conun.map(SEED, ["", ""], { seed: first.seed });
      expect(new Set([...(await textsOf(first)), ...(await textsOf(second))]).size).to.equal(4);
      expect(await textsOf(again)).to.deep.equal(await textsOf(first));
    });

    it("goes on after a timeout, a signal or the end of the connection", async () => {
      lab.held.add("1");
      const job = await conun.map(DOUBLE, ["1"]);
      await rejects(job.gather({ timeouts: { total: 0.05 } }), { code: "TIMED_OUT" });
      await rejects(job.gather({ timeouts: { execute: 0.05 } }), { code: "EXECUTE_TIMED_OUT" });
      await rejects(job.gather({ signal: AbortSignal.timeout(50) }), { name: "TimeoutError" });
      await Promise.all([rejects(job.gather(), { code: "DETACHED" }), conun.close()]);
      lab.held.clear();
      expect(await textsOf(await lab.connect().attach(job.id))).to.deep.equal(["2"]);
    });

    it("lets running tasks finish when it is cancelled, unless they must stop now", async () => {
      lab.held.add("2").add("3");
      const job = await conun.map(DOUBLE, ["1", "2", "3", "4"]);
      await job.wait({ until: ({ settled, claimed }) => settled === 1 && claimed === 2 });
      expect(await job.cancel()).to.deep.equal({ refunded: 0n, running: 2 });
      lab.held.delete("2");
      await job.wait({ until: ({ settled }) => settled === 2 });
      expect(await job.cancel({ now: true })).to.deep.equal({ refunded: 0n, running: 0, unstopped: 0 });

      const error = await job.gather().catch((thrown) => thrown);
      expect([error.code, error.details.missing, error.details.results.length]).to.deep.equal(["NO_MATCH", [2, 3], 2]);
      expect(await job.wait()).to.include({ tasks: 4, settled: 2, refunded: 2, spent: costOf(2), done: true });
    });

    it("refuses bad inputs, and is cancelled if they cannot be read", async () => {
      await rejects(conun.map(DOUBLE, []), { code: "ARGUMENT_INVALID", message: /no task/ });
      await rejects(conun.map(DOUBLE, ["1"], { seed: -1 }), { code: "ARGUMENT_INVALID", message: /^seed/ });
      await rejects(conun.map(DOUBLE, ["1"], { private: true }), /would be stored unencrypted/);
      lab.held.add("1");
      async function* failing() {
        yield* Array(20).fill("1");
        await hasStarted("double 1");
        throw new Error("unreadable");
      }
      await rejects(conun.map(DOUBLE, failing()), /unreadable/);
      expect(await textsOf(await conun.map(DOUBLE, ["3"]))).to.deep.equal(["6"]);
    });

    it("goes to the market for another pool or a contract's callback, but not for the market's terms", async () => {
      for (const options of [{ pool: 7 }, { callback: developmentAddress(1) }])
        await rejects(conun.map(DOUBLE, ["1"], options), /There is no chain/);
      const terms = { batchSize: 5, prepaid: true, replicas: 1, timeouts: { match: 60 }, price: { taskFee: 1n } };
      expect(await textsOf(await conun.map(DOUBLE, ["1"], terms))).to.deep.equal(["2"]);
    });

    it("runs once for a key, which refuses other work and a smaller budget", async () => {
      async function* inputs() {
        yield* ["1", new Blob(["2"])];
      }
      const options = { key: "once", budget: costOf(10) };
      expect(await conun.find("once")).to.equal(undefined);
      const first = await conun.map(SEED, inputs(), options);
      const seeds = await textsOf(first);
      const again = await lab.connect().map(SEED, ["1", "2"], options);
      expect([again.id, again.seed, await textsOf(again)]).to.deep.equal([first.id, first.seed, seeds]);
      expect((await conun.find("once"))?.id).to.equal(first.id);
      expect(lab.started).to.deep.equal(["seed 1", "seed 2"]);

      await rejects(conun.map(SEED, ["1", "3"], options), { code: "KEY_REUSED" });
      await rejects(conun.map(DOUBLE, ["1", "2"], options), { code: "KEY_REUSED" });
      for (const other of [{ seed: 1 }, { pool: 7 }, { budget: costOf(1) }])
        await rejects(conun.map(SEED, ["1", "2"], { ...options, ...other }), { code: "KEY_REUSED" });
      expect(await lab.connect("bob").find("once")).to.equal(undefined);
    });

    it("pauses when its budget is used up, and goes on with the other tasks when it is funded", async () => {
      const job = await conun.map(DOUBLE, ["1", "2", "3", "4", "5", "6"], { budget: costOf(2) });
      await rejects(job.gather(), { code: "RUN_OUT_OF_BUDGET" });
      expect(await job.explain(5)).to.include({ stage: "waiting", waitsFor: "A larger budget.", paid: 0n });
      await rejects((await lab.connect().attach(job.id)).fund(0n), /buys no computing time/);
      await job.fund(costOf(10));
      expect(await textsOf(job)).to.deep.equal(["2", "4", "6", "8", "10", "12"]);
      expect(await job.settle()).to.include({ spent: costOf(6) });
      const { stage, paid, machines } = await job.explain(5);
      expect([stage, paid, machines?.length]).to.deep.equal(["settled", costOf(1), 1]);
      await rejects(job.fund(costOf(1)), /has finished/);
      await rejects(job.explain(6), { code: "ARGUMENT_INVALID" });
    });

    it("cannot be funded once it is cancelled", async () => {
      const job = await conun.map(DOUBLE, ["1", "2", "3", "4"], { budget: costOf(1) });
      await job.wait();
      await job.cancel();
      await rejects(job.fund(costOf(10)), /was cancelled/);
      expect((await job.explain(3)).stage).to.equal("refunded");
    });

    it("is run by runJob, with its retry", async () => {
      const outputs = [];
      const summary = await runJob(conun, await conun.map(DOUBLE, ["1", "x", "3"]), {
        policy: { repost: {}, retry: { failed: true, post: () => conun.map(DOUBLE, ["2"]) } },
        onEvent: (event) => {
          if (event.type === "result") outputs[event.result.index] = event.result.text();
        },
      });
      expect(outputs).to.deep.equal(["2\n", "4\n", "6\n"]);
      expect(summary).to.include({ results: 3, failed: 0, cost: costOf(4), windowEnd: undefined });
      expect([summary.settled?.spent, summary.guarantee.kind]).to.deep.equal([costOf(4), "pool"]);
      expect(summary.workers).to.be.within(1, 2);
    });

    it("passes its outputs to another, without the groups of failed tasks", async () => {
      const first = await conun.map(DOUBLE, ["1", "2", "x", "4", "5"]);
      expect(await textsOf(await conun.mapOutputs(first, SUM, { group: 2 }))).to.deep.equal(["6", "10"]);
    });
  });

  describe("a stream", () => {
    it("runs dependent tasks as one job, and withdraws one at its signal", async () => {
      const stream = await conun.stream(DOUBLE);
      const first = await stream.submit("1");
      lab.held.add("7");
      const withdrawing = new AbortController();
      const unwanted = stream.submit("7", withdrawing);
      await hasStarted("double 7");
      withdrawing.abort(new Error("unwanted"));
      await rejects(unwanted, /unwanted/);
      expect(await stream.submit(first.text())).to.deep.include({ index: 2, code: 0 });
      expect((await stream.submit("x")).code).to.equal(1);

      const { jobs, cost } = await stream.close();
      expect([jobs.length, cost]).to.deep.equal([1, costOf(3)]);
      await rejects(stream.submit("1"), /The stream is closed/);
      const results = await Array.fromAsync((await conun.attach(jobs[0])).results());
      expect(results.map((result) => result.text())).to.deep.equal(["2\n", "4\n", ""]);
    });

    it("fails its tasks when its signal cancels it", async () => {
      const cancelling = new AbortController();
      const stream = await conun.stream(DOUBLE, { signal: cancelling.signal });
      lab.held.add("1");
      const running = stream.submit("1");
      await hasStarted("double 1");
      cancelling.abort(new Error("enough"));
      for (const ending of [running, stream.close()]) await rejects(ending, /enough/);
      await rejects(stream.submit("2"), /enough/);
    });
  });

  describe("a pipeline", () => {
    const STEPS = [{ program: DOUBLE }, { program: SUM, group: 2 }];
    const run = (inputs, steps = STEPS, options = {}) =>
      conun.runPipeline(() => inputs, steps, { key: "sums", budget: costOf(100), ...options });

    it("leaves out the groups of failed tasks, and runs again only from a changed step", async () => {
      const inputs = ["1", "2", "x", "4", "5"];
      for (const _ of ["first", "repeated"]) {
        const [first, second] = await run(inputs);
        expect(await textsOf(second.job)).to.deep.equal(["6", "10"]);
        expect([first.spent, second.spent, second.leftOut, second.summary?.results]).to.deep.equal([
          costOf(5),
          costOf(2),
          2,
          2,
        ]);
        expect(lab.started).to.have.length(7);
      }
      const changed = [STEPS[0], { program: SUM }];
      expect(await textsOf((await run(inputs, changed))[1].job)).to.deep.equal(["2", "4", "8", "10"]);
      expect(lab.started).to.have.length(11);
      await rejects(run(["1", "2", "3", "4", "5"]), { code: "KEY_REUSED" });
    });

    it("keeps to its budget, gives a branch what another leaves, and goes on with a larger one", async () => {
      const inputs = ["1", "2", "3", "4", "5", "6", "7", "8"];
      const steps = [{ program: DOUBLE }, { program: DOUBLE }, { program: SUM, from: [0], group: 8 }];
      await rejects(run(inputs, steps, { budget: costOf(4) }), { code: "BUDGET_TOO_SMALL" });
      const [[paused]] = await conun.pipelineJobs(steps, { key: "sums" });
      expect((await paused.receipt()).spent <= costOf(4)).to.equal(true);

      const stages = await run(inputs, steps, { budget: costOf(19) });
      expect(await textsOf(stages[1].job)).to.deep.equal(inputs.map((input) => `${4 * Number(input)}`));
      expect(await textsOf(stages[2].job)).to.deep.equal(["72"]);
      await rejects((await conun.attach(paused.id)).fund(costOf(9)), /was cancelled/);
      expect(stages.reduce((all, { spent }) => all + spent, 0n) <= costOf(17)).to.equal(true);
    });

    it("completes a step whose run has died while it sent the tasks", async () => {
      const inputs = Array.from({ length: 12 }, (_, index) => `${index}`);
      const death = Promise.withResolvers<void>();
      let readings = 0;
      async function* stalling() {
        yield* inputs.slice(0, 10);
        if (++readings > 1) await death.promise;
        yield* inputs.slice(10);
      }
      const dead = conun.runPipeline(stalling, STEPS, { key: "sums", budget: costOf(100) });
      await hasStarted("double 9");
      expect(await textsOf((await run(inputs))[1].job)).to.deep.equal(["2", "10", "18", "26", "34", "42"]);
      death.resolve();
      await dead;
      expect(lab.started).to.have.length(18);
    });

    it("stops only the steps for which nothing is left", async () => {
      const over = [];
      const steps = [...STEPS, { program: SUM, from: [] }];
      await rejects(run(["x 1"], steps, { onStage: (step) => over.push(step) }), { code: "PIPELINE_STOPPED" });
      expect(over).to.have.members([0, 2]);
      expect((await conun.pipelineJobs(steps, { key: "sums" })).map(({ length }) => length)).to.deep.equal([1, 0, 1]);
    });

    it("goes on after an interruption, and after a cancellation with the missing tasks and their seeds", async () => {
      const [inputs, steps] = [["1", "2", "3", "4"], [{ program: SEED, seed: 5 }]];
      lab.held.add("1").add("3");
      const interrupting = new AbortController();
      const onProgress = ({ progress }) => progress.settled === 1 && interrupting.abort(new Error("interrupted"));
      await rejects(run(inputs, steps, { signal: interrupting.signal, onProgress }), /interrupted/);
      const cancelling = () => conun.cancelPipeline(steps, { key: "sums", now: true });
      await rejects(run(inputs, steps, { onProgress: cancelling }), { code: "NO_MATCH", message: /^3 of 4 tasks/ });

      lab.held.clear();
      const retried = [];
      const onEvent = (_, event) => event.type === "retry" && retried.push(...event.tasks);
      const [{ job, spent }] = await run(inputs, steps, { onEvent });
      expect([retried, spent]).to.deep.equal([[0, 2, 3], costOf(4)]);
      for (const task of [0, 1, 2, 3]) expect(await job.explain(task)).to.include({ task, stage: "settled" });
      expect(await textsOf(job)).to.deep.equal(await textsOf(await conun.map(SEED, inputs, { seed: 5 })));
    });
  });
});
