import { setTimeout as sleep } from "node:timers/promises";
import { type Conun, ConunError, type Job, jobIdOf, type LoadedProgram, progressOf, type TaskResult } from "@conun/sdk";
import { payNodeError } from "../errors.ts";
import { within } from "../repeat.ts";
import type { Checks } from "./checks.ts";
import { batchesOf } from "./limits.ts";
import type { Order } from "./order.ts";
import type { OpenJob, Records } from "./records.ts";
import { unmeasured } from "./tariff.ts";

/** What came of a job: a result for each task that has one. */
export interface Computed {
  readonly job: Job;
  readonly results: readonly (TaskResult | undefined)[];
}

export interface JobsParts {
  readonly conun: Conun;
  readonly records: Records;
  readonly checks: Checks;
  /** For which a job stays open for workers. */
  readonly waitSeconds: number;
  readonly onError: (error: unknown) => void;
}

/** After which a claim is void: what was claimed before a job was closed is waited for, since the gateway pays for it. */
const CLAIM_SECONDS = 300;
const SETTLED_AT_ONCE = 8;
/** For which one job is watched; if it is not over then, others have their turn. */
const SETTLE_SECONDS = 60;
const CLOSE_MS = 10_000;

/** Posts a gateway's jobs, gets their results, and settles them afterwards. */
export class Jobs {
  readonly #parts: JobsParts;
  /** Those that buyers wait for. */
  readonly #awaited = new Set<string>();

  constructor(parts: JobsParts) {
    this.#parts = parts;
  }

  /**
   * Computes the tasks of orders of one kind in one job.
   *
   * @param stopping Ends the wait, with the results that are there.
   * @throws ConunError if no job was posted.
   */
  async compute(orders: readonly [Order, ...Order[]], stopping: AbortSignal): Promise<Computed> {
    const { conun, records, waitSeconds } = this.#parts;
    const [{ source, steps, outputBytes }] = orders;
    const signal = AbortSignal.any([stopping, AbortSignal.timeout((waitSeconds + CLAIM_SECONDS) * 1000)]);
    const program = await source.load();
    const tasks = orders.flatMap((order) => order.tasks);
    const limits = { steps: BigInt(steps), outputBytes };
    const batchSize = Math.ceil(tasks.length / batchesOf(tasks.length, steps));
    const prepared = await conun.prepare(program, tasks, {
      limits,
      batchSize,
      measured: unmeasured(limits.steps),
      signal,
    });
    const { spec } = prepared;
    const { chainId, deployment, provider } = conun.client;
    const id = jobIdOf({ chainId, market: deployment.market, spec });
    const block = await provider.getBlockNumber();
    records.addJob({ id, block, budget: spec.budget, ends: spec.postingDeadline * 1000 });
    this.#awaited.add(id);
    try {
      const job = await conun.submit(prepared, { signal }).catch((error: unknown) => {
        if (error instanceof ConunError && error.details.jobId === undefined) records.endJob(id);
        throw error;
      });
      const results = await this.#gather(job, program, signal);
      if (results.some((one) => one !== undefined)) records.postpone(id, spec.challengeWindow);
      return { job, results };
    } finally {
      this.#awaited.delete(id);
    }
  }

  async #gather(job: Job, program: LoadedProgram, outer: AbortSignal): Promise<Computed["results"]> {
    const { checks, onError } = this.#parts;
    const results = new Array<TaskResult | undefined>(Number(job.spec.taskCount)).fill(undefined);
    const count = (): number => results.filter((one) => one !== undefined).length;
    const over = new AbortController();
    const signal = AbortSignal.any([outer, over.signal]);
    const unlessOver = (error: unknown): void => void (signal.aborted || onError(error));
    this.#closeLate(job, count, signal).then(() => over.abort(), unlessOver);
    using checking = checks.of(program);
    // Not at the last result: where a lie is found, earlier ones come again.
    const onProgress = ({ isComplete }: { isComplete: boolean }): void => void (isComplete && over.abort());
    try {
      for await (const result of job.results({ final: false, check: { ...checking, onProgress }, signal })) {
        results[result.index] = result;
      }
    } catch (error) {
      unlessOver(error);
    }
    over.abort();
    if (count() < results.length) {
      onError(payNodeError("GATEWAY_JOB_FAILED", `Job ${job.id} has ${count()} results of ${results.length}.`));
      await within(CLOSE_MS, job.leave().catch(onError));
    }
    return results;
  }

  /** Closes a job when its time is over, and resolves once all has come that workers had begun by then. */
  async #closeLate(job: Job, count: () => number, signal: AbortSignal): Promise<void> {
    await sleep(this.#parts.waitSeconds * 1000, undefined, { signal });
    await job.leave({ signal });
    for (; ; await sleep(1000, undefined, { signal })) {
      const { claimed, committed, revealed, settled } = progressOf(await job.state({ signal }), Date.now() / 1000);
      if (claimed + committed === 0 && count() >= revealed + settled) return;
    }
  }

  /** Settles the jobs whose windows are over, and those that an earlier process has left without results. */
  async settle(signal: AbortSignal): Promise<void> {
    const due = this.#parts.records.jobs(Date.now()).filter(({ id }) => !this.#awaited.has(id));
    const work = async (): Promise<void> => {
      for (let next = due.shift(); next !== undefined && !signal.aborted; next = due.shift()) {
        await this.#settle(next, signal);
      }
    };
    await Promise.all(Array.from({ length: SETTLED_AT_ONCE }, work));
  }

  async #settle({ id, block, ends }: OpenJob, signal: AbortSignal): Promise<void> {
    const { conun, records, onError } = this.#parts;
    let pause = SETTLE_SECONDS;
    try {
      // Where blocks are undone, it may be in an earlier one.
      const job = await conun.attach(id, { fromBlock: Math.max(conun.client.deployment.block, block - 64), signal });
      pause = Math.max(pause, job.spec.challengeWindow / 4);
      await job.leave({ signal });
      records.endJob(id, (await job.settle({ timeouts: { total: SETTLE_SECONDS }, signal })).spent);
    } catch (error) {
      if (signal.aborted) return;
      const code = error instanceof ConunError ? error.code : undefined;
      if (code === "JOB_UNKNOWN" && Date.now() > ends) return records.endJob(id);
      if (code !== "JOB_UNKNOWN" && code !== "TIMED_OUT") onError(error);
      records.postpone(id, pause);
    }
  }
}
