import pTimeout from "p-timeout";
import { eitherSignal } from "../../abort.ts";
import { describeError } from "../../errors/describe.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { JobState } from "../../protocol/state.ts";
import { settleNow } from "../children/bill.ts";
import type { Verifier } from "../results/verifier.ts";
import type { ClaimOptions } from "../settle/claims.ts";
import type { TaskResult } from "../track/outputs.ts";
import { hasRefuted } from "../track/progress.ts";
import type { Settled } from "../types/bill.ts";
import type { JobView } from "../types/job-view.ts";
import type { ResultsOptions } from "../types/results-options.ts";
import type { CheckOptions, CheckProgress, WrongResult } from "../verify/options.ts";
import type { ChallengeNews } from "./challenge-types.ts";
import { Challenges } from "./challenges.ts";
import type { ForgeryLog } from "./forgery-log.ts";
import type { LoopParts } from "./loop.ts";
import { RunLoop } from "./loop.ts";
import type { Collected, RunGoal } from "./states.ts";

/** Whether all batches have ended, except for those that a refutation has reopened. */
const hasOnlyRefutedLeft = ({ spec, batches }: JobState): boolean =>
  BigInt(batches.size) === batchCount(spec) &&
  [...batches.values()].every((batch) => ["settled", "refunded"].includes(batch.status) || hasRefuted(batch));

const GOAL: RunGoal = { stays: true, mayLeave: true, isOurs: true };

/** The run of a requester that calls `Job.results` and `Job.settle`. Each call drives the loop with what all of them have found. */
export class OwnRun {
  readonly #job: JobView;
  readonly #log: ForgeryLog;
  readonly #challenges = new Set<Challenges>();
  readonly #backedUp = new Set<bigint>();
  #segments: Collected["segments"];
  /** Whether a reading has come to its end with a checked result on chain for every task. */
  #isRead = false;

  constructor(job: JobView, log: ForgeryLog) {
    this.#job = job;
    this.#log = log;
  }

  /** A caller that passes `check.onWrong` decides about challenges itself, as `runJob` does: its findings are only recorded. */
  async *results(verifier: Verifier, options: ResultsOptions, given: CheckOptions): AsyncGenerator<TaskResult> {
    let isComplete = false;
    const check: CheckOptions = {
      ...given,
      onWrong: (results) => {
        this.#log.record(results);
        given.onWrong?.(results);
      },
      onBackup: (batch) => {
        this.#backedUp.add(BigInt(batch));
        given.onBackup?.(batch);
      },
      onProgress: (progress) => {
        // Local backups are stored nowhere, so their batches stay on offer for later readers.
        isComplete = progress.isComplete && (this.#segments !== undefined || !progress.backups);
        given.onProgress?.(progress);
      },
    };
    const onSegments: ResultsOptions["onSegments"] = (state, run) => {
      this.#segments = { state, isRelayed: run.relayed };
      options.onSegments?.(state, run);
    };
    const reading = { ...options, check, onSegments };
    yield* given.onWrong === undefined ? this.#challenging(verifier, reading) : verifier.results(reading, false);
    this.#isRead ||= isComplete && options.untilRevealed !== true;
  }

  /** @param settle Settles the job when the chain has finished it. */
  async settle(settle: (signal: AbortSignal) => Promise<Settled>, options: ClaimOptions): Promise<Settled> {
    const over = new AbortController();
    const signal = eitherSignal(over, options.signal);
    const loop = this.#loop({ signal, maxFeePerGas: options.maxFeePerGas }, () => this.#isRead);
    const settling = settle(signal);
    loop.wake();
    const end = await loop.run(settling).finally(() => over.abort());
    return end.name === "abandoned" ? settleNow(this.#job, options) : settling;
  }

  async *#challenging(
    verifier: Verifier,
    options: ResultsOptions & { readonly check: CheckOptions },
  ): AsyncGenerator<TaskResult> {
    const { client, spec } = this.#job;
    const { check } = options;
    const deadline = performance.now() + 1000 * (options.timeouts?.total ?? Infinity);
    const over = new AbortController();
    const signal = eitherSignal(over, options.signal);
    const challenges = new Challenges({
      client,
      jobOf: (jobId) => this.#log.jobOf(jobId),
      policy: {},
      budget: spec.budget,
      emit: (news) => news.type === "unchallenged" && this.#log.warn(describeUnchallenged(news)),
      signal,
    });
    const loop = this.#loop({ signal, maxFeePerGas: check.maxFeePerGas }, () => false);
    const onWrong = (results: readonly WrongResult[]): void => {
      check.onWrong?.(results);
      challenges.add(this.#log.take(results, signal));
      loop.wake();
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
    const read = Promise.withResolvers<void>();
    this.#challenges.add(challenges);
    loop.run(read.promise).catch((error: unknown) => over.abort(error));
    if (this.#log.hasChallenged) loop.wake();
    try {
      yield* verifier.results(
        { ...options, signal, check: { ...check, onWrong, onProgress } },
        spec.resolver !== NOBODY,
      );
    } catch (error) {
      await challenges.endAfter(error, spec).finally(() => over.abort());
      throw error;
    } finally {
      read.resolve();
      // This also runs when the caller leaves its loop. `settle` repeats a report that fails here.
      const reported = challenges.end().then(() => this.#log.report(signal));
      const milliseconds = Math.max(1, deadline - performance.now());
      await pTimeout(reported, { milliseconds, signal }).catch(() => undefined);
      over.abort();
      await challenges.end();
      this.#challenges.delete(challenges);
    }
  }

  #loop(write: LoopParts["write"], isRead: () => boolean): RunLoop {
    return new RunLoop({
      job: this.#job,
      goal: GOAL,
      write,
      collected: (state) => this.#collected(state, isRead()),
      isDisputing: () => [...this.#challenges].some(({ isIdle }) => !isIdle),
      onTrouble: (error) => this.#log.warn(`it could not be closed. ${describeError(error).message}`),
    });
  }

  /** These calls wait for the workers, except for refuted batches and for those that a backup job has delivered. */
  #collected(state: JobState | undefined, isRead: boolean): Collected {
    const segments = this.#segments;
    const isBackedUp = isRead && (this.#backedUp.size > 0 || segments !== undefined);
    const hasChallenged = this.#log.hasChallenged && segments === undefined;
    return {
      isComplete: isBackedUp || (hasChallenged && state !== undefined && hasOnlyRefutedLeft(state)),
      isIdle: true,
      isRead,
      hasReposts: false,
      segments,
      isComputedElsewhere: ({ batch }) => isRead && this.#backedUp.has(batch),
      isAccepted: () => false,
    };
  }
}

function describeUnchallenged({ reason, error }: Extract<ChallengeNews, { type: "unchallenged" }>): string {
  return reason === "limit"
    ? "wrong results were not challenged, because challenges have cost the job's budget. Use `runJob` with `policy.challenge.maxCoins`."
    : `wrong results could not be challenged. ${describeError(error).message}`;
}
