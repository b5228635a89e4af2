import type { JobId, LogEntry } from "@conun/sdk";
import { getDirectory, scheduledLogsOf } from "@conun/sdk/internal/pools";
import {
  hasEnded,
  type JobSummary,
  LoggedRuns,
  listScheduledJobs,
  type ReportedRun,
  readScheduledLogs,
  stopScheduledJob,
} from "@conun/sdk/internal/status";
import { chainClient } from "./client.ts";

/** By client: the validator with the lab's scheduler. */
const validators = new WeakMap<object, string>();
/** The jobs that were found there. One that has ended does not change any more. */
const known = new Map<string, JobSummary>();

export async function schedulerUrl(signal: AbortSignal): Promise<string | undefined> {
  const client = await chainClient();
  const validator = validators.get(client) ?? (await getDirectory(client, { signal }))?.scheduler;
  if (validator !== undefined) validators.set(client, validator);
  return validator;
}

export const isScheduled = (id: string): boolean => known.has(id);

/** Undefined if the lab has no scheduler, or that has no such job. */
export async function readScheduled(id: string, signal: AbortSignal): Promise<JobSummary | undefined> {
  const before = known.get(id);
  if (before !== undefined && hasEnded(before)) return before;
  const validator = await schedulerUrl(signal);
  if (validator === undefined) return undefined;
  const named = await listScheduledJobs(validator, { prefix: id, limit: Number.MAX_SAFE_INTEGER }, signal);
  // Users name their own jobs, so a later one of the same name must not hide the first.
  const exact = named.filter(({ name }) => name === id);
  const job = exact.find(({ isOwn }) => isOwn) ?? exact.at(-1);
  if (job !== undefined) known.set(id, job);
  return job;
}

export async function stopScheduled(job: JobSummary): Promise<void> {
  const { signal } = new AbortController();
  await stopScheduledJob((await schedulerUrl(signal)) as string, job, { now: true, signal });
}

export async function* scheduledLogs(
  job: JobSummary,
  options: Parameters<typeof readScheduledLogs>[3],
): AsyncGenerator<LogEntry> {
  yield* readScheduledLogs(await chainClient(), (await schedulerUrl(options.signal)) as string, job, options);
}

/** @returns A function that gives the job's runs that have ended, and fetches only the new ones. */
export function readerOfRuns(job: JobSummary): (signal: AbortSignal) => Promise<ReportedRun[]> {
  let logged: LoggedRuns | undefined;
  return async (signal) => {
    logged ??= new LoggedRuns(scheduledLogsOf((await schedulerUrl(signal)) as string, job));
    await logged.read(signal);
    return logged.all.map((run) => ({ ...run, jobId: job.name as JobId, taskInJob: run.task }));
  };
}
