import { mock } from "node:test";
import { expect } from "chai";
import { type Conun, con, runJob } from "../../src/index.ts";
import { trialKey } from "../../src/requester/children/keys.ts";
import { encodeRecord } from "../../src/requester/pools/record.ts";
import { saltOf } from "../../src/requester/track/salt.ts";
import { Bench } from "./bench.ts";
import { containerProgram, members, printed, scriptedPool } from "./scripted-pool.ts";

export const numbers = (count) => Array.from({ length: count }, (_, i) => `${i + 1}`);
export const rootOf = (stdin) => Math.sqrt(Number(stdin));
export const encode = (text) => new TextEncoder().encode(text);
export const refusal = (promise) =>
  promise.then(
    () => expect.fail("it was accepted"),
    (error) => error,
  );

export const honest = { run: (stdin) => printed(`${rootOf(stdin).toFixed(9)}`) };
/** Another processor. */
export const rounding = { run: (stdin) => printed(`${(rootOf(stdin) * (1 + 1e-6)).toFixed(9)}`) };
export const garbage = { run: () => printed("0.5") };
export const unseeded = { run: () => printed(`${Math.random()}`) };
/** For WebAssembly. */
export const exact = { run: (_stdin, _job, replay) => replay() };
export const isRight = (result) => Math.abs(Number(result.text()) - rootOf(result.index + 1)) < 1e-4;

/** A chain, a requester, three workers and a container program for a suite. Each test makes a pool of its own, `lab`. */
export function poolScene(storage = {}) {
  const scene = { post, postAfterTrial, run, readAnew, purposes };
  /** The scripted members keep this connection if a suite gives the requester another one. */
  let manager: Conun;

  before(async () => {
    scene.bench = await Bench.startWith(storage);
    scene.conun = await scene.bench.conun(0, { deployment: scene.bench.deployment, pollingMs: 50 });
    manager = scene.conun;
    scene.workers = await members(scene.bench, 3);
    scene.program = await containerProgram(scene.bench);
  });
  afterEach(async () => {
    mock.restoreAll();
    await scene.lab?.stop();
    scene.lab = undefined;
  });
  after(() => scene.bench.stop());

  async function post(scripts, count, { program = scene.program, ...options } = {}) {
    scene.lab = await scriptedPool(scene.bench, manager, scene.workers, scripts);
    await scene.trustedLab?.adoptPool(scene.lab.pool);
    return Promise.race([
      scene.conun.map(program, numbers(count), { pool: scene.lab.pool, budget: con("100"), ...options }),
      scene.lab.failed,
    ]);
  }

  /** Posts 33 tasks as earlier releases did, after a paid trial of the last one. */
  async function postAfterTrial(scripts) {
    const { conun, program } = scene;
    scene.lab = await scriptedPool(scene.bench, conun, scene.workers, scripts);
    const { pool } = scene.lab;
    const key = `tried in ${pool}`;
    const trial = await conun.map(program, ["33"], {
      pool,
      key: trialKey(saltOf(conun.address, key), 0),
      annotations: { rerun: encodeRecord({ purpose: "trial", tasks: [32] }) },
    });
    await trial.wait({ until: ({ revealed, settled }) => revealed + settled > 0 });
    await trial.leave();
    const measured = { tasks: 1, maxSteps: 1_000_000n, meanSteps: 1_000_000n, seconds: 1, cut: false };
    return conun.map(program, numbers(33), { pool, key, measured, budget: con("100") });
  }

  async function run(job, policy = {}, by = scene.conun) {
    const results = [];
    const onEvent = (event) => {
      if (event.type === "result") results[event.result.index] = event.result;
    };
    const summary = await Promise.race([runJob(by, job, { policy, onEvent }), scene.lab.failed]);
    return { summary, results, verdict: summary.verdicts[0] };
  }

  /** What a process gets that knows nothing but the job's id. */
  async function readAnew(job, options = {}, key = 0) {
    const other = await scene.bench.conun(key, { deployment: scene.bench.deployment });
    const results = [];
    for await (const result of (await other.attach(job.id)).results({ final: false, ...options })) results.push(result);
    return results.sort((a, b) => a.index - b.index);
  }

  function purposes() {
    return scene.lab.jobs.map(({ rerun }) => rerun?.purpose ?? "job");
  }

  return scene;
}
