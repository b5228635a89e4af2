import type { TaskInput } from "@conun/vm";
import { failure } from "../../errors/failure.ts";
import { countAudits } from "../../protocol/audit-counts.ts";
import { weiOfThreadMicros } from "../../protocol/thread-hours.ts";
import { loadOutput } from "../../requester/pools/stored-results.ts";
import type { StreamListeners, StreamResult, StreamRunner, StreamSummary } from "../../requester/streams/types.ts";
import { assuranceOf } from "../../requester/verify/assurance.ts";
import type { SchedulerAccess } from "./job-handle.ts";
import { ScheduledJob } from "./scheduled-job.ts";
import type { Work } from "./task-terms.ts";

/** Runs all tasks of a stream as one job of a lab's scheduler. */
export class ScheduledStream implements StreamRunner {
  readonly done: Promise<StreamSummary>;
  readonly #job: ScheduledJob;
  /** The tasks whose results are awaited. */
  readonly #wanted = new Set<number>();
  #count = 0;
  /** Why it takes no more tasks. */
  #refusal: unknown;

  constructor({ client, validator }: SchedulerAccess, work: Work, listeners: StreamListeners) {
    const { signal } = work.options;
    const onResult = async (arrived: StreamResult): Promise<void> => {
      const result = await loadOutput(arrived, signal);
      if (this.#wanted.delete(result.index) || result.check === "corrected") await listeners.onResult(result);
    };
    const job = new ScheduledJob({ ...work, client, validator, onResult });
    this.#job = job;
    const unchecked = { assurance: assuranceOf(undefined), audits: countAudits([]) };
    this.done = job.done.then(() => ({ jobs: [job.id], cost: weiOfThreadMicros(job.micros), ...unchecked }));
    this.done.catch((error: unknown) => {
      this.#refusal = error;
      for (const number of this.#wanted) listeners.onFailed(number, error);
    });
  }

  add(input: TaskInput): number {
    if (this.#refusal !== undefined) throw this.#refusal;
    this.#job.add(input);
    this.#wanted.add(this.#count);
    return this.#count++;
  }

  withdraw(number: number): void {
    if (this.#wanted.delete(number)) this.#job.withdraw(number);
  }

  end(): void {
    this.#refusal ??= failure("ARGUMENT_INVALID", "The stream is closed.", { hint: "Open another one." });
    this.#job.end();
  }
}
