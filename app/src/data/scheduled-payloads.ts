/** Reads and resubmits the tasks of a scheduler's job. Pages load this on demand, because it brings the payloads' codecs. */
import { type JobSummary, prepareScheduledRetry, readScheduledResult } from "@conun/sdk/internal/status";
import { schedulerUrl } from "./scheduled-jobs.ts";

export async function readResult(
  job: JobSummary,
  task: number,
  signal: AbortSignal,
): ReturnType<typeof readScheduledResult> {
  return readScheduledResult((await schedulerUrl(signal)) as string, job, task, signal);
}

export async function prepareRetry(job: JobSummary): ReturnType<typeof prepareScheduledRetry> {
  const { signal } = new AbortController();
  return prepareScheduledRetry((await schedulerUrl(signal)) as string, job, signal);
}
