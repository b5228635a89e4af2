import type { LogEntry } from "@conun/sdk";
import { readScheduledLogs } from "@conun/sdk/internal/status";
import { type FoundJob, findRetries } from "./find.ts";

/** The logs of a scheduler's job, and then those of the retries that this machine has posted. */
export async function* logsWithRetries(
  job: FoundJob,
  options: Parameters<typeof readScheduledLogs>[3],
): AsyncGenerator<LogEntry> {
  /** By task: the number of its runs so far. */
  const runs = new Map<number, number>();
  const counted = (entry: LogEntry): LogEntry => {
    runs.set(entry.task, Math.max(entry.run, runs.get(entry.task) ?? 0));
    return entry;
  };
  for await (const entry of readScheduledLogs(job.client, job.validator, job, options)) yield counted(entry);
  for (const retry of await findRetries(job, options.signal)) {
    const task = options.task === undefined ? undefined : retry.tasks.indexOf(options.task);
    if (task === -1) continue;
    const before = new Map(runs);
    for await (const entry of readScheduledLogs(job.client, job.validator, retry.job, { ...options, task })) {
      const number = retry.tasks[entry.task] as number;
      yield counted({ ...entry, task: number, run: entry.run + (before.get(number) ?? 0), purpose: "retry" });
    }
  }
}
