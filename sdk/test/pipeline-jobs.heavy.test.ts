import { readFileSync } from "node:fs";
import { mock } from "node:test";
import { expect } from "chai";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { echo } from "../../vm/test/lib/programs.ts";
import { con } from "../src/index.ts";
import { exact, numbers, poolScene, refusal } from "./support/pool-scene.ts";
import { printed, scriptedPool } from "./support/scripted-pool.ts";

useSimulation();

describe("the jobs of a pipeline", function () {
  this.timeout(120_000);
  const scene = poolScene();
  const textsOf = async ({ job }) => (await job.gather({ check: false })).map((result) => result.text());
  const spentBy = (stages) => stages.reduce((sum, { spent }) => sum + spent, 0n);
  const billsOf = (stages) => stages.map(({ job, spent }) => [job.id, spent]);
  const key = () => `pool ${scene.lab.pool}`;

  async function poolOf(...scripts) {
    scene.lab = await scriptedPool(scene.bench, scene.conun, scene.workers, scripts);
    return scene.lab.pool;
  }
  function run(count, steps, options = {}) {
    const running = scene.conun.runPipeline(() => numbers(count), steps, { key: key(), budget: con("50"), ...options });
    return Promise.race([running, scene.lab.failed]);
  }

  it("are not posted if a later step cannot be", async () => {
    const pool = await poolOf(exact);
    const first = { program: echo, pool };
    for (const [step, message] of [
      [{ pool: 999 }, /pool 999/i],
      [{ private: true }, /needs a pool/],
      [{ program: scene.program }, /needs a pool/],
      [{ program: scene.program, pool, private: true }, /stored unencrypted/],
      [{ program: scene.program, pool, limits: { memoryBytes: 2 ** 40 } }, /No worker of pool/],
      [{ checkpoints: {}, resolver: "votes", replicas: 1 }, /Checkpoints need an optimistic job/],
      [{ checkpoints: {}, pool, private: true }, /checkpoints/i],
      [{ prepaid: true }, /0 CON prepaid/],
      [{ batchSize: 0 }, /batchSize/],
      [{ seed: -1 }, /seed/],
      [{ group: 0 }, /group/],
    ]) {
      const error = await refusal(run(1, [first, { program: echo, ...step }]));
      expect(error.message)
        .to.match(/^Step 2: /)
        .and.match(message);
    }
    expect(scene.lab.jobs).to.deep.equal([]);
  });

  it("bill checks and prepaid steps to the one budget, also when they resume", async () => {
    const member = { run: (stdin, job, replay) => (job.envelope ? replay() : printed(stdin)) };
    const pool = await poolOf(member, member);
    await scene.conun.deposit(con("5"));
    const before = await scene.conun.balance();
    const steps = [
      { program: scene.program, pool, batchSize: 17 },
      { program: echo, pool, private: true, prepaid: true, group: 33 },
    ];
    const stages = await run(33, steps);
    expect(scene.purposes()).to.include("check");
    expect(await textsOf(stages[1])).to.deep.equal([numbers(33).join("")]);
    expect(stages.map(({ summary }) => [summary.guarantee.isPrivate, summary.verdicts[0].outcome])).to.deep.equal([
      [false, "passed"],
      [true, "passed"],
    ]);
    expect(before - (await scene.conun.balance())).to.equal(stages[0].spent);
    expect(con("5") - (await scene.conun.prepaid())).to.equal(stages[1].spent);

    const posted = scene.lab.jobs.length;
    const budget = spentBy(stages);
    expect(billsOf(await run(33, steps, { budget }))).to.deep.equal(billsOf(stages));
    const error = await refusal(run(33, [...steps, steps[1]], { budget }));
    expect([error.code, error.details.budget, scene.lab.jobs.length]).to.deep.equal(["BUDGET_TOO_SMALL", 0n, posted]);
  });

  it("stop when they are cancelled, and resume with the unfinished tasks only", async () => {
    const idle = { ...exact, joins: () => scene.lab.jobs.length === 1, stalls: () => "waiting" };
    const pool = await poolOf(exact, idle);
    const steps = [
      { program: echo, pool, batchSize: 1, resolver: "votes", replicas: 1, seed: 7 },
      { program: echo, pool, group: 3, resolver: "votes", replicas: 1 },
    ];
    const before = await scene.conun.balance();
    let settled = 0;
    const stopped = refusal(run(3, steps, { onProgress: ({ progress }) => ({ settled } = progress) }));
    await until("two results", () => settled === 2);
    const { jobs } = await scene.conun.cancelPipeline(steps, { key: key() });
    expect((await stopped).message).to.equal(`Step 1 is unfinished: job ${jobs} was cancelled.`);

    const [first] = await run(3, steps.slice(0, 1));
    expect(await textsOf(first)).to.deep.equal(["1", "2", "3"]);
    const stages = await run(3, steps);
    expect(await textsOf(stages[1])).to.deep.equal(["123"]);
    expect(await textsOf((await run(3, steps))[0])).to.deep.equal(["1", "2", "3"]);
    expect(scene.lab.jobs.map(({ spec }) => spec.taskCount)).to.deep.equal([3n, 1n, 1n]);
    expect(before - (await scene.conun.balance())).to.equal(spentBy(stages));
  });

  it("finish a task whose repost was cancelled, before a later step reads it", async () => {
    const pool = await poolOf({ ...exact, stalls: () => scene.lab.jobs.length === 2 && "waiting" });
    const primes = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
    const inputs = () => Array.from({ length: 11 }, (_, task) => (task === 9 ? "2000000" : "0000010"));
    const steps = [
      { program: primes, pool, resolver: "votes", replicas: 1, batchSize: 11 },
      { program: echo, pool, resolver: "votes", replicas: 1, group: 11 },
    ];
    const pipe = (some) => scene.conun.runPipeline(inputs, some, { key: key(), budget: con("50") });
    const stopped = refusal(pipe(steps));
    await until("the repost", () => scene.lab.jobs.length === 2);
    await scene.conun.cancelPipeline(steps, { key: key() });
    expect((await stopped).message).to.contain("Step 1 is unfinished");
    await pipe(steps.slice(0, 1));
    expect(await textsOf((await pipe(steps))[1])).to.deep.equal([`${"4\n".repeat(9)}148933\n4\n`]);
    expect(scene.lab.jobs).to.have.length(4);
  });

  it("check the results of a stopped container step when it resumes", async () => {
    const member = { run: (stdin) => printed(stdin) };
    const pool = await poolOf(member, { ...member, stalls: () => scene.lab.jobs.length === 1 && "waiting" });
    const steps = [{ program: scene.program, pool }];
    const stop = new AbortController();
    const onProgress = ({ progress }) => progress.settled === 1 && stop.abort();
    await refusal(run(2, steps, { signal: stop.signal, onProgress }));
    await scene.conun.cancelPipeline(steps, { key: key(), now: true });
    const [stage] = await run(2, steps);
    expect(stage.summary.verdicts.map(({ outcome }) => outcome)).to.deep.equal(["passed", "passed"]);
    expect(await textsOf(stage)).to.deep.equal(["1", "2"]);
  });

  it("do not wait for a dead worker, and are not posted again once its claims have expired", async () => {
    const { bench, conun } = scene;
    const dying = { ...exact, stalls: ({ name }) => name, onStalled: () => undefined };
    scene.lab = await scriptedPool(bench, conun, [await bench.worker(5, bench.deployment.disputeGame)], [dying]);
    const steps = [
      { program: echo, name: "claimed", batchSize: 1 },
      { program: echo, name: "committed", group: 2 },
    ];
    const records = new Map();
    const read = async (id) => records.get(id) ?? {};
    const store = { read, update: async (id, change) => records.set(id, change(await read(id))) };
    // On this clock the batches are soon overdue.
    const now = performance.now.bind(performance);
    const start = now();
    mock.method(performance, "now", () => start + 10 * (now() - start));
    const stages = await run(2, steps, { store, check: { tried: [] } });
    expect(await Promise.all(stages.map(textsOf))).to.deep.equal([["1", "2"], ["12"]]);
    expect(stages.map(({ summary }) => summary.unfinished)).to.deep.equal([2, 1]);

    await bench.pass(86_400);
    const resumed = await run(2, steps, { store });
    expect(await Promise.all(resumed.map(textsOf))).to.deep.equal([["1", "2"], ["12"]]);
    expect([billsOf(resumed), scene.lab.jobs.length]).to.deep.equal([billsOf(stages), 2]);
  });
});
