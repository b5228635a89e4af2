// The real scheduler, checks, accounts and review of a public coordinator, for a fake clock. Computing takes time only, and the
// test plays the market.
import { DatabaseSync } from "node:sqlite";
import { con } from "@conun/sdk";
import { MAX_CHECKPOINT_BYTES, SegmentExit } from "@conun/vm/internal";
import { Random } from "../../../vm/test/fuzz/random.ts";
import { parseConfig } from "../../src/config/load.ts";
import { isDelegableJob } from "../../src/fleet/public/delegation.ts";
import { ExposureReview } from "../../src/fleet/public/exposure-review.ts";
import { openPublicBooks, openPublicFleet } from "../../src/fleet/public/open.ts";
import { openScheduler } from "../../src/fleet/scheduler.ts";
import { createLog } from "../../src/log.ts";
import { Computer } from "../../src/runtime/computer.ts";
import { MIGRATIONS } from "../../src/store/migrations.ts";
import { account, assignmentOf, batchOf, jobOf, SELF, word } from "./samples.ts";

export const TASK_SECONDS = 10;
export const TASK_PAY = con("0.001");
export const SHARE_PERCENT = 15;
const STEPS = 1_000n;
export const LIMITS = { steps: 4n * STEPS, pages: 16n, outputBytes: 1024n };
export const SEGMENT = { batchSize: 1, limits: { ...LIMITS, outputBytes: BigInt(MAX_CHECKPOINT_BYTES) } };

export const truthOf = ({ index, limits = LIMITS }) => ({
  kind: "halted",
  code: limits === SEGMENT.limits ? SegmentExit.suspended : 0,
  steps: STEPS,
  output: Buffer.from(`${index}`),
});
/** The same on all machines. */
export const forgeryOf = (task) => ({ ...truthOf(task), output: Buffer.from("forged") });
export const isForged = ({ output }) => `${output}` === "forged";
export const wait = (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1000));

const log = createLog("silent");
let numbers = 1000;

/** A job with fraud proofs. `material` changes what the worker has found in its manifest and program. */
export function publicJob(changes = {}, material = {}) {
  const price = { taskFee: TASK_PAY, minStepPrice: 0n, maxStepPrice: 0n };
  const terms = { resolver: account(5), replicas: 1, taskCount: 10n ** 6n, batchSize: 4, commitTimeout: 1800 };
  const job = { ...jobOf({ ...price, ...terms, limits: LIMITS, ...changes }), id: word(++numbers) };
  const found = { executable: { traits: { isDeterministic: true } }, isPrivate: false, manifest: {}, ...material };
  return {
    ...job,
    isDelegable: isDelegableJob(job.spec, found),
    next: 0n,
  };
}

const tasksOf = ({ id, spec: { batchSize, limits } }, batch) =>
  Array.from({ length: batchSize }, (_, i) => {
    const index = batch * BigInt(batchSize) + BigInt(i);
    return { jobId: id, index, limits, input: new Uint8Array(0), timeoutSeconds: 600 };
  });

/** Credits a node with so many tasks of the last days. */
export function giveHistory(accounts, address, history) {
  const past = publicJob();
  accounts.record(past, 0n, [{ node: address, tasks: history, steps: 1n, pay: TASK_PAY * BigInt(history) }]);
  accounts.credit(past.id, 0n, ({ pay }) => pay);
  const { store } = accounts;
  store.apply({ accounts: [{ ...store.accounts.get(address), checksPassed: Math.ceil(history / 10) }] });
}

export class SimulatedFleet {
  /** Tasks that the coordinator's own cores have run. */
  ownRuns = 0;
  execute = truthOf;
  isClosed = false;
  readonly retracted = [];
  readonly database = new DatabaseSync(":memory:");
  readonly #jobs = new Map();
  readonly #options;
  readonly #rounds = setInterval(() => this.round(), 5_000);

  constructor({ cores = 4, maxLoss = con("1000"), seed = 1, draw = undefined } = {}) {
    const random = new Random(seed);
    this.#options = { cores, maxLoss, draw: draw ?? (() => random.word() / 2 ** 32) };
    for (const step of MIGRATIONS) this.database.exec(step);
    this.restart();
  }

  /** Keeps the database only. */
  restart() {
    const { cores, draw, maxLoss } = this.#options;
    const execute = async (task) => {
      this.ownRuns++;
      await wait(TASK_SECONDS);
      return this.execute(task);
    };
    const shared = { log, signal: new AbortController().signal, database: this.database };
    const scheduler = openScheduler({
      ...{ ...shared, execute, interpret: execute, config: parseConfig({ work: { cores } }) },
      ...{ alone: new Computer(execute, cores), gate: { hold: undefined, workingMs: () => performance.now() } },
    });
    const { computer } = scheduler;
    const books = openPublicBooks(this.database, { max_loss: maxLoss, share_percent: SHARE_PERCENT });
    const fleet = openPublicFleet(books, { ...shared, computer, draw, scheduler, isClosed: () => this.isClosed });
    const results = {
      isInHand: () => false,
      withTasks: (job, batch, use) =>
        use({ tasks: tasksOf(job, batch), program: new Uint8Array(0), taskSeconds: TASK_SECONDS }),
      retract: async (job, { batch }) => {
        if (this.statusOf(job, batch) !== "revealed") return;
        this.retracted.push(batch);
        this.show(job, batch, { status: "refuted" });
      },
    };
    const market = { job: (id) => this.#jobs.get(id) };
    const review = new ExposureReview({ ...shared, ...fleet, market, operator: SELF.operator, results });
    Object.assign(this, { ...fleet, computer, review });
  }

  round() {
    this.policy.round();
    this.review.round();
  }

  /** @param options.history Tasks for which it was paid in the last days. */
  join({ history = 0, cores = 4, answer = truthOf, ...more } = {}) {
    const address = account(++numbers);
    const run = async (task) => {
      node.tasks++;
      await wait(TASK_SECONDS);
      return { outcome: await node.answer(task), seconds: 0 };
    };
    const node = { address, client: address, cores, memoryBytes: 2 ** 30, tasks: 0, answer, run, ...more };
    if (history > 0) giveHistory(this.accounts, address, history);
    this.registry.changed(node);
    return node;
  }

  async compute(job, batch, more = {}) {
    this.#jobs.set(job.id, job);
    const { isDelegable } = job;
    const work = {
      job,
      batch,
      isClaimed: job.mine.has(batch),
      isDelegable,
      program: new Uint8Array(0),
      pay: () => TASK_PAY,
    };
    const run = { tasks: tasksOf(job, batch), taskSeconds: TASK_SECONDS, signal: new AbortController().signal, work };
    return (await this.computer.run({ ...run, ...more })).outcomes;
  }

  /** Computes and reveals the job's next batches. */
  reveal(job, count) {
    const one = async () => {
      const batch = job.next++;
      const outcomes = await this.compute(job, batch);
      this.show(job, batch);
      return { batch, outcomes, isWrong: outcomes.some(isForged) };
    };
    return Promise.all(Array.from({ length: count }, one));
  }

  /** Sets what the chain says of the coordinator's result. */
  show(job, batch, changes = {}, others = []) {
    const own = assignmentOf({ ...SELF, status: "revealed", commitment: word(8), resultRoot: word(9), ...changes });
    job.batches.set(batch, batchOf([own, ...others], { batch }));
    if (["committed", "revealed"].includes(own.status)) job.mine.set(batch, own.slot);
    else job.mine.delete(batch);
  }

  statusOf(job, batch) {
    return job.batches.get(batch).assignments[0].status;
  }

  /** Pays the results that still stand. */
  settle(job) {
    for (const batch of [...job.mine.keys()]) {
      this.show(job, batch, { status: "paid" });
      this.accounts.credit(job.id, batch, ({ pay }) => pay);
    }
    this.round();
  }

  close() {
    clearInterval(this.#rounds);
    this.database.close();
  }
}

/** Advances a fake clock until some work has ended, for a day at most. */
export async function runClock(advance, work) {
  let isOver = false;
  const ended = work.finally(() => {
    isOver = true;
  });
  ended.catch(() => undefined);
  for (let seconds = 0; !isOver; seconds += 5) {
    if (seconds > 86_400) throw new Error("it never ends");
    await advance(5_000);
  }
  return ended;
}
