// Ends a container job whose program always fails: docs/reference/verification.md, "The first tasks".
import { FEW_TASKS } from "../../requester/plan/unmeasured.ts";
import { LEAST_FAILURES, trialFailure } from "../../requester/submit/first-tasks.ts";
import { hasFailed } from "../../requester/verify/comparison.ts";
import type { ScheduledResult } from "../../scheduler/decode-result.ts";
import { countScheduledTasks, findScheduledJob } from "../../scheduler/job-list.ts";

export class FirstFailures {
  readonly #validator: string;
  readonly #job: string;
  /** The lowest task that has not failed. */
  #failures = 0;
  #hasSuccess = false;
  /** How many tasks had started when the failures became enough. Failures come sooner than successes, so all must end. */
  #started: Promise<number> | undefined;
  readonly #failed = new Set<number>();

  constructor(validator: string, job: string) {
    this.#validator = validator;
    this.#job = job;
  }

  /** @param tasks How many the job has. @throws ConunError `TRIAL_FAILED` */
  async note(result: ScheduledResult, tasks: number, signal: AbortSignal): Promise<void> {
    this.#hasSuccess ||= !hasFailed(result);
    if (this.#hasSuccess || tasks <= FEW_TASKS) return;
    this.#failed.add(result.index);
    if (this.#failed.size < LEAST_FAILURES) return;
    this.#started ??= this.#countStarted(signal);
    const started = await this.#started;
    while (this.#failed.has(this.#failures)) this.#failures++;
    if (this.#hasSuccess || this.#failures < started || started >= tasks) return;
    const lead = `The first ${this.#failures} tasks of job ${this.#job} all failed, so it was cancelled.`;
    throw trialFailure(lead, this.#job, result);
  }

  /** Tasks start in order. Without an answer, the job goes on. */
  async #countStarted(signal: AbortSignal): Promise<number> {
    const job = await findScheduledJob(this.#validator, this.#job, signal).catch(() => undefined);
    if (job === undefined) return Number.POSITIVE_INFINITY;
    const { done, running } = countScheduledTasks(job);
    return done + running;
  }
}
