import { LONGEST_TIMER_MS, sleep } from "../../abort.ts";
import type { WriteOptions } from "../../client/write.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { keyOf } from "../../dispute/game/words.ts";
import { describeError } from "../../errors/describe.ts";
import { type JobId, NOBODY } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { JobState } from "../../protocol/state.ts";
import { type ClaimOptions, Claims } from "../settle/claims.ts";
import type { TaskResult } from "../track/outputs.ts";
import { hasRefuted } from "../track/progress.ts";
import type { ResultsOptions } from "../types/results-options.ts";
import type { CheckOptions, CheckProgress, WrongResult } from "../verify/options.ts";
import type { ChallengedJob, ChallengeNews, Forgeries } from "./challenge-types.ts";
import { Challenges, countForgeries } from "./challenges.ts";

const STATES_AT_ONCE = 8;

/** @param checksEarly Whether final results have to be checked while they can still be challenged. */
type Reader = (options: ResultsOptions, checksEarly: boolean) => AsyncIterable<TaskResult>;

interface Parts {
  readonly job: ChallengedJob;
  /** Opens the job of a later segment. */
  readonly attach: (jobId: JobId) => Promise<ChallengedJob>;
  /** Closes the job, if this machine can compute its missing results. */
  readonly close: (options: WriteOptions) => Promise<void>;
}

/** Whether all batches have ended, except for those that a refutation has reopened. */
const hasOnlyRefutedLeft = ({ spec, batches }: JobState): boolean =>
  BigInt(batches.size) === batchCount(spec) &&
  [...batches.values()].every((batch) => ["settled", "refunded"].includes(batch.status) || hasRefuted(batch));

/** Challenges the wrong results that a requester finds with `Job.results`, and reports those that were paid. */
export class FraudGuard {
  readonly #parts: Parts;
  readonly #jobs = new Map<JobId, ChallengedJob>();
  readonly #wrong = new Map<string, WrongResult>();
  /** The signal of the reading that challenges each result, so that simultaneous readings do not both pay for it. */
  readonly #challengedBy = new Map<string, AbortSignal>();
  readonly #warnings = new Set<string>();
  /** In milliseconds from any start. */
  #closesAt: number | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#jobs.set(parts.job.id, parts.job);
  }

  /** A caller that passes `check.onWrong` decides about challenges itself: its findings are only counted. */
  results(read: Reader, options: ResultsOptions): AsyncIterable<TaskResult> {
    const { check = {} } = options;
    if (check === false) return read(options, false);
    if (check.onWrong === undefined) return this.#challenging(read, options, check);
    const onWrong = (results: readonly WrongResult[]): void => {
      this.#record(results);
      check.onWrong?.(results);
    };
    return read({ ...options, check: { ...check, onWrong } }, false);
  }

  /** Gives other workers one base window to claim refuted batches, and then closes the job: there may be no honest worker. */
  async moveOn(state: JobState, signal: AbortSignal | undefined): Promise<void> {
    if (this.#challengedBy.size === 0 || state.closed || !hasOnlyRefutedLeft(state)) return;
    this.#closesAt ??= performance.now() + 1000 * state.spec.challengeWindow;
    if (performance.now() < this.#closesAt) return;
    this.#closesAt = undefined;
    await this.#parts.close({ signal }).catch((error: unknown) => {
      signal?.throwIfAborted();
      this.#warn(`it waits for its refuted batches, and could not be closed. ${describeError(error).message}`);
    });
  }

  /** Claims the rewards for later segments. @returns What became of the wrong results, if there were any. */
  async settle(options: ClaimOptions): Promise<Forgeries | undefined> {
    if (this.#wrong.size === 0) return undefined;
    const { client, id } = this.#parts.job;
    const states = await this.#states(options.signal);
    for (const state of states) if (state.jobId !== id) await new Claims(client, options).moveOn(state);
    return this.#report(states);
  }

  async *#challenging(read: Reader, options: ResultsOptions, check: CheckOptions): AsyncGenerator<TaskResult> {
    const { client, spec } = this.#parts.job;
    const deadline = performance.now() + 1000 * (options.timeouts?.total ?? Infinity);
    const over = new AbortController();
    const signal = AbortSignal.any([over.signal, ...(options.signal === undefined ? [] : [options.signal])]);
    const challenges = new Challenges({
      client,
      jobOf: (jobId) => this.#jobOf(jobId),
      policy: {},
      emit: (news) => news.type === "unchallenged" && this.#warn(describeUnchallenged(news)),
      signal,
    });
    const onWrong = (results: readonly WrongResult[]): void => {
      this.#record(results);
      const unclaimed = results.filter((one) => this.#challengedBy.get(keyOf(one))?.aborted !== false);
      for (const one of unclaimed) this.#challengedBy.set(keyOf(one), signal);
      challenges.add(unclaimed);
    };
    // Callers abort once the checks are complete, which would abandon the disputes.
    let latest: CheckProgress | undefined;
    const onProgress = (progress: CheckProgress): void => {
      latest = progress;
      const isDelayed = progress.isComplete && !challenges.isIdle;
      check.onProgress?.(isDelayed ? { ...progress, isComplete: false } : progress);
      if (!isDelayed) return;
      challenges
        .end()
        .then(() => latest === progress && !signal.aborted && onProgress(progress))
        .catch((error: unknown) => over.abort(error));
    };
    try {
      yield* read({ ...options, signal, check: { ...check, onWrong, onProgress } }, spec.resolver !== NOBODY);
    } catch (error) {
      await challenges.endAfter(error, spec).finally(() => over.abort());
      throw error;
    } finally {
      // This also runs when the caller leaves its loop. `settle` repeats a report that fails here.
      const reported = challenges.end().then(async () => this.#report(await this.#states(signal)));
      const left = Math.max(0, Math.min(LONGEST_TIMER_MS, deadline - performance.now()));
      await Promise.race([reported, sleep(left, signal)]).catch(() => undefined);
      over.abort();
      await challenges.end();
    }
  }

  #record(results: readonly WrongResult[]): void {
    for (const one of results) this.#wrong.set(keyOf(one), one);
  }

  async #jobOf(jobId: JobId): Promise<ChallengedJob> {
    const job = this.#jobs.get(jobId) ?? (await this.#parts.attach(jobId));
    this.#jobs.set(jobId, job);
    return job;
  }

  #states(signal: AbortSignal | undefined): Promise<JobState[]> {
    const ids = new Set([...this.#wrong.values()].map(({ jobId }) => jobId));
    return mapAtOnce(STATES_AT_ONCE, [...ids], async (id) => (await this.#jobOf(id)).state({ signal }));
  }

  #report(states: readonly JobState[]): Forgeries {
    const forgeries = countForgeries([...this.#wrong.values()], states);
    if (forgeries.accepted > 0 && this.#challengedBy.size > 0) {
      this.#warn(`workers were paid for ${forgeries.accepted} of ${forgeries.detected} batches that were found wrong.`);
    }
    return forgeries;
  }

  #warn(text: string): void {
    // biome-ignore lint/suspicious/noConsole: money is lost, and the caller has given no callback
    if (!this.#warnings.has(text)) console.warn(`CONUN job ${this.#parts.job.id}: ${text}`);
    this.#warnings.add(text);
  }
}

function describeUnchallenged({ reason, error }: Extract<ChallengeNews, { type: "unchallenged" }>): string {
  return reason === "limit"
    ? "wrong results were not challenged, because of the spending limit. Use `runJob` with `policy.challenge.maxCoins`."
    : `wrong results could not be challenged. ${describeError(error).message}`;
}
