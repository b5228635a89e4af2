/** Cancels a container job whose program always fails. See docs/reference/verification.md, "The first tasks". */

import { mapAtOnce } from "../../concurrent.ts";
import { describeError } from "../../errors/describe.ts";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { hasStoredOutput } from "../../files/stored-output.ts";
import { plainLog } from "../../logs/lines.ts";
import { type Address, address } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { failureReason, limitOf, splitLog } from "../../runtimes/container-result.ts";
import { authorsOf } from "../pools/authors.ts";
import { fitnessFor } from "../pools/fitness.ts";
import { holdersOf, watchOffline } from "../track/liveness.ts";
import type { TaskResult } from "../track/outputs.ts";
import { isAllRevealed, type Progress } from "../track/progress.ts";
import type { JobView } from "../types/job-view.ts";
import { hasFailed } from "../verify/comparison.ts";
import type { JobGuard, ReadBatch } from "./early.ts";

/** Fewer failures may be due to their inputs. */
export const LEAST_FAILURES = 8;
/** Milliseconds for which a caller that may not follow its job waits for the first tasks. */
const WAIT_MS = 60_000;
/** Milliseconds for which the download of a batch may hold up the job's readers. */
const READ_MS = 10_000;
const READS_AT_ONCE = 16;
/** Characters of a failed task's log that an error shows. */
const LOG_SHOWN = 2_000;

const isFailure = (result: TaskResult): boolean => hasFailed(result) && !hasStoredOutput(result);

/** By the job that `submit` has returned. */
export const firstTaskWatches: WeakMap<object, FirstTaskWatch> = new WeakMap();

/** Reads a job's results until one is a success. The job's own polls drive it, so it keeps no process alive. */
export class FirstTaskWatch implements JobGuard {
  /** Awaited once the job is cancelled. */
  onRefused: (() => Promise<unknown> | undefined) | undefined;
  readonly #job: JobView;
  readonly #maxFeePerGas: bigint | undefined;
  readonly #offlineIn: ReturnType<typeof watchOffline>;
  /** The authors of the batches in which every task has failed. */
  readonly #failed = new Map<bigint, Address>();
  #failures = 0;
  #example: TaskResult | undefined;
  #isAlone: boolean | undefined;
  /** The batches that had started when the failures became enough. Failures come sooner than successes, so all must end. */
  #awaited: ReadonlySet<bigint> | undefined;
  #isOver = false;
  #turn: Promise<void> = Promise.resolve();

  /** @param job Without this guard, because cancelling may poll it. */
  constructor(job: JobView, maxFeePerGas: bigint | undefined) {
    this.#job = job;
    this.#maxFeePerGas = maxFeePerGas;
    this.#offlineIn = watchOffline(job, undefined);
  }

  /** @throws ConunError `TRIAL_FAILED`, once the job is cancelled. */
  throwIfRefused(read: ReadBatch): Promise<void> {
    this.#turn = this.#turn.then(() => (this.#isOver ? undefined : this.#judge(read)));
    return this.#turn;
  }

  /** Follows the guarded job until a task succeeds, for a minute at most. @throws As {@link throwIfRefused}, or if aborted. */
  async wait(guarded: JobView, signal: AbortSignal | undefined): Promise<void> {
    const end = performance.now() + WAIT_MS;
    const until = (progress: Progress): boolean => this.#isOver || isAllRevealed(progress) || performance.now() >= end;
    // The job is posted, so an outage must not keep it from the caller.
    await guarded.wait({ signal, until, timeouts: { chain: WAIT_MS / 1000 } }).catch(() => signal?.throwIfAborted());
    await this.#turn;
  }

  async #judge(read: ReadBatch): Promise<void> {
    const job = this.#job;
    // After an outage, the next poll tries again.
    const isBroken = await this.#isBroken(read).catch((error: unknown) =>
      error instanceof ConunError ? false : Promise.reject(error),
    );
    if (!isBroken || this.#example === undefined) return;
    const outcome = await job
      .cancel({ now: true, maxFeePerGas: this.#maxFeePerGas })
      .then(this.onRefused)
      .then(
        () => "so it was cancelled",
        (error: unknown) => `and it could not be cancelled (${describeError(error).message})`,
      );
    const lead = `The first ${this.#failures} tasks of job ${job.id} all failed, ${outcome}.`;
    throw trialFailure(lead, job.id, { ...this.#example, log: splitLog(this.#example).log });
  }

  async #isBroken(read: ReadBatch): Promise<boolean> {
    const state = await this.#job.state();
    this.#isOver = !(await this.#hasOnlyFailures(state, read));
    if (this.#isOver || this.#failures < LEAST_FAILURES || !(await this.#hasEnoughAuthors())) return false;
    this.#awaited ??= new Set(state.batches.keys());
    const offline = this.#offlineIn(state);
    const awaited = [...this.#awaited].flatMap((batch) => state.batches.get(batch) ?? []);
    return awaited.flatMap(holdersOf).every((operator) => offline.has(operator));
  }

  /** A batch that cannot be read may hold a success. */
  async #hasOnlyFailures(state: JobState, read: ReadBatch): Promise<boolean> {
    const unread = [...authorsOf(state)].filter(([batch]) => !this.#failed.has(batch));
    let hasOther = false;
    const count = async ([batch, author]: [bigint, Address]): Promise<void> => {
      const results = hasOther ? undefined : await read(batch, AbortSignal.timeout(READ_MS)).catch(() => undefined);
      if (!results?.every(isFailure)) {
        hasOther = true;
        return;
      }
      this.#failed.set(batch, author);
      this.#failures += results.length;
      this.#example ??= results[0];
    };
    // One batch is enough for a program that works.
    await mapAtOnce(this.#failures === 0 ? 1 : READS_AT_ONCE, unread, count);
    return !hasOther;
  }

  /** One member may be broken or lie, so its word counts only if no other can run the job. */
  async #hasEnoughAuthors(): Promise<boolean> {
    const authors = new Set(this.#failed.values());
    if (authors.size > 1) return true;
    if (this.#isAlone !== undefined) return this.#isAlone;
    const [{ owners }, { exclude = [] }] = await Promise.all([fitnessFor(this.#job, undefined), this.#job.manifest()]);
    const excluded = exclude.map((owner) => address(owner, "exclude"));
    this.#isAlone = owners.every((owner) => authors.has(owner) || excluded.includes(owner));
    return this.#isAlone;
  }
}

export function trialFailure(
  lead: string,
  jobId: string,
  example: Pick<TaskResult, "code" | "index" | "kind" | "log" | "trap">,
): Error {
  const { index: task, code, trap, log = new Uint8Array(0) } = example;
  const text = new TextDecoder().decode(log).slice(-LOG_SHOWN).trimEnd();
  const ending = trap === undefined ? `It ended with exit code ${code}.` : `It was stopped: ${trap}.`;
  const how = [limitOf(example) === undefined && ending, failureReason(example, log)].filter(Boolean).join(" ");
  const message = `${lead} Task ${task}: ${how}`;
  const shown = plainLog(log).slice(-LOG_SHOWN);
  return failure("TRIAL_FAILED", shown === "" ? message : `${message}\n${shown}`, {
    details: { jobId, task, log: text },
  });
}
