import { hasCode } from "../../errors/has-code.ts";
import type { MapOptions } from "../../requester/options.ts";
import type { ScheduledResult } from "../../scheduler/decode-result.ts";
import type { JobSummary } from "../../scheduler/job-list.ts";
import type { Checking } from "./check-options.ts";
import { ResultFeed } from "./result-feed.ts";
import type { ResultReceiverParts } from "./result-receiver.ts";
import { watchScheduledJob } from "./watch-job.ts";

interface Reading extends Omit<ResultReceiverParts, "check" | "onResult" | "options">, Pick<MapOptions, "onWarning"> {
  readonly signal: AbortSignal;
  readonly check?: Checking;
  /** The connection that has submitted the last attempt. */
  readonly feed?: ResultFeed | undefined;
  /** Whether the last attempt gets a successor too. */
  readonly isContinued?: boolean;
}

/**
 * The results of a job as they arrive. The tasks that a cancellation has left without one are omitted.
 *
 * @param attempts The job, and those that continue it after a cancellation. Each has the tasks that lack a result so far.
 */
export async function* readResults(attempts: readonly JobSummary[], reading: Reading): AsyncGenerator<ScheduledResult> {
  const { signal, onWarning, check, feed, isContinued = false } = reading;
  const watch = (job: JobSummary): ResultFeed =>
    new ResultFeed((reader, left) =>
      watchScheduledJob(job, { ...reading, ...reader, options: { signal: left, onWarning } }),
    );
  const done = new Set<number>();
  for (const job of attempts) {
    const isLast = job === attempts.at(-1);
    const tasks: number[] = [];
    for (let index = 0; done.size > 0 && tasks.length < job.tasks; index++) if (!done.has(index)) tasks.push(index);
    try {
      for await (const result of (isLast && feed?.isUnread ? feed : watch(job)).read(signal, check)) {
        const index = tasks[result.index] ?? result.index;
        if (!isLast) done.add(index);
        yield { ...result, index };
      }
    } catch (error) {
      signal.throwIfAborted();
      const isMadeUp = (isContinued || !isLast) && hasCode(error, "BUDGET_TOO_SMALL", "RUN_OUT_OF_BUDGET");
      if (!isMadeUp && !hasCode(error, "NO_MATCH")) throw error;
    }
  }
}

/** The attempt that has a task's result, or else the last one, with the task's index in it. */
export async function locateTask(
  attempts: readonly JobSummary[],
  task: number,
  reading: Reading,
): Promise<[attempt: JobSummary, index: number]> {
  let index = task;
  for (const job of attempts.slice(0, -1)) {
    let before = 0;
    for await (const result of readResults([job], { ...reading, check: { share: 0 }, isContinued: true })) {
      if (result.index === index) return [job, index];
      if (result.index < index) before++;
    }
    index -= before;
  }
  return [attempts.at(-1) as JobSummary, index];
}
