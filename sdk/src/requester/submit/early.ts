/** Posting a job while its trial tasks still run. See docs/guides/pricing.md. */

import type { WriteOptions } from "../../client/write.ts";
import { describeError } from "../../errors/describe.ts";
import { ConunError } from "../../errors/error.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import type { Measurement, Trial } from "../local/measure.ts";
import type { MapOptions } from "../options.ts";
import type { TaskResult } from "../track/outputs.ts";

/** The trial of a prepared job. */
export interface PreparedTrial extends Trial {
  /** Wei that are added to the job's starter budget once a trial task has succeeded. */
  readonly topUp: bigint;
  readonly onTopUpError?: ((error: unknown) => void) | undefined;
}

/** A trial whose end the caller judges too. @param costOf Wei that the job is expected to cost. */
export function prepareTrial(
  trial: Trial,
  topUp: bigint,
  costOf: (measured: Measurement) => bigint,
  { onTrialEnded, onTopUpError }: MapOptions,
): PreparedTrial {
  const ended = trial.ended.then((measured) => {
    if (measured !== undefined) onTrialEnded?.(measured, costOf(measured));
    return measured;
  });
  ended.catch(() => undefined); // nobody listens unless the job is posted
  return { ...trial, ended, topUp, onTopUpError };
}

export interface FollowedJob {
  readonly id: JobId;
  state(): Promise<Pick<JobState, "spec" | "funded" | "closed">>;
  fund(amount: bigint, options: WriteOptions): Promise<unknown>;
  cancel(options: WriteOptions): Promise<unknown>;
}

/** Downloads a batch's results as their worker has published them. */
export type ReadBatch = (batch: bigint, signal: AbortSignal) => Promise<readonly TaskResult[] | undefined>;

/** What a job asks after each poll, and the tasks that run here meanwhile. */
export interface JobGuard {
  readonly running?: Trial["running"];
  throwIfRefused(read: ReadBatch): Promise<void>;
  /** Resolves when the job's results may be handed out. Rejects as {@link throwIfRefused} does. */
  cleared?(): Promise<void>;
}

/** Acts on a trial for the job that was posted beside it: tops up its budget, or cancels it. */
export class TrialFollower implements JobGuard {
  readonly running: Trial["running"];
  readonly #trial: PreparedTrial;
  #refusal: Promise<ConunError> | undefined;

  constructor(trial: PreparedTrial) {
    this.running = trial.running;
    this.#trial = trial;
  }

  /** Resolves when the trial has ended and its transaction, if any, is mined. Never rejects. */
  async follow(job: FollowedJob, maxFeePerGas: bigint | undefined): Promise<void> {
    const { ended, topUp, onTopUpError } = this.#trial;
    const funding = this.#isSound().then(async (isSound) => {
      if (!isSound || topUp === 0n) return;
      // Another command may have topped it up, or closed it.
      const { spec, funded, closed } = await job.state();
      const missing = spec.budget + topUp - funded;
      if (missing > 0n && !closed) await job.fund(missing, { maxFeePerGas });
    });
    const cancelling = ended.catch((reason: unknown) => {
      this.#refusal = job.cancel({ maxFeePerGas }).then(
        () => refusal(reason, job.id, "was cancelled; batches that workers had claimed still use its budget"),
        (error: unknown) => refusal(reason, job.id, `could not be cancelled: ${describeError(error).message}`),
      );
      return this.#refusal;
    });
    await Promise.all([funding.catch((error: unknown) => onTopUpError?.(error)), cancelling]);
  }

  /** Throws the trial's reason to refuse the job, if it has found one, once the job is cancelled. */
  async throwIfRefused(): Promise<void> {
    if (this.#refusal !== undefined) throw await this.#refusal;
  }

  async cleared(): Promise<void> {
    const { checked, ended } = this.#trial;
    await checked?.catch(async (reason: unknown) => {
      await ended.catch(() => undefined); // by then, `follow` has begun to cancel the job
      throw (await this.#refusal) ?? reason;
    });
  }

  /** Resolves with true at the first task that succeeds, or when the trial ends with a measurement and no refusal. */
  #isSound(): Promise<boolean> {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    for (const task of this.running.values()) {
      void task.then((result) => result?.kind === "halted" && result.code === 0 && resolve(true));
    }
    this.#trial.ended.then(
      (measured) => resolve(measured !== undefined),
      () => resolve(false),
    );
    return promise;
  }
}

function refusal(cause: unknown, jobId: string, outcome: string): ConunError {
  const { code, message, hint, exitCode } = describeError(cause);
  const details = { ...(cause instanceof ConunError && cause.details), jobId };
  return new ConunError({ code, message: `Job ${jobId} ${outcome}. ${message}`, hint, exitCode, cause, details });
}
