import { mock } from "node:test";
import { expect } from "chai";
import { con, runJob } from "../../src/index.ts";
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
  const scene = { post, run, readAnew, purposes };

  before(async () => {
    scene.bench = await Bench.startWith(storage);
    scene.conun = await scene.bench.conun(0, { deployment: scene.bench.deployment, pollingMs: 50 });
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
    scene.lab = await scriptedPool(scene.bench, scene.conun, scene.workers, scripts);
    return Promise.race([
      scene.conun.map(program, numbers(count), { pool: scene.lab.pool, budget: con("100"), ...options }),
      scene.lab.failed,
    ]);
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
    return scene.lab.jobs.map(({ description }) => (description === "" ? "job" : JSON.parse(description).purpose));
  }

  return scene;
}
