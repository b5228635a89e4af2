// How a lab's users list the scheduler's jobs, end them early, and free their results.
import { failure } from "../errors/failure.ts";
import { threadMicrosOf } from "../protocol/thread-hours.ts";
import { askScheduler } from "./ask.ts";
import type { Obstacle } from "./messages.ts";

export const SCHEDULER_JOBS_PATH = "/scheduler/jobs";
export const MAX_LISTED_JOBS = 10_000;
/** The most jobs that one request names. */
export const NAMES_AT_ONCE = 100;

/**
 * An open job takes tasks. A complete one has all its tasks, and a finished one all their results. A closing one starts no
 * further task, and is cancelled when the running ones have ended.
 */
export type JobStatus = "open" | "complete" | "closing" | "finished" | "cancelled";

export const hasEnded = ({ status }: { readonly status: JobStatus }): boolean =>
  status === "finished" || status === "cancelled";

/** Whether the caller is the job's user or the administrator. The server tells only them what it stores. */
export const mayManageJob = ({ stored }: Pick<JobSummary, "stored">): boolean => stored !== undefined;

/** What every user of the lab can know about a job. */
export interface JobSummary {
  /** The job's id. */
  readonly name: string;
  readonly user: string;
  readonly isOwn: boolean;
  readonly isPrivate: boolean;
  /** Whether every user may read its results and logs. */
  readonly isShared: boolean;
  /** Whether its tasks may be bundles of an executor's calls. */
  readonly isBundled: boolean;
  /** Whether its tasks have programs of their own, as the steps of a workflow do. */
  readonly isMixed: boolean;
  /** Whether it was cancelled for its budget, and goes on if that is raised. */
  readonly isPaused: boolean;
  /** Whether its results are withheld, because its date check has not passed. */
  readonly isProvisional: boolean;
  /** The thread-microseconds that it began with. */
  readonly budget?: number | undefined;
  /** As its user wrote it. */
  readonly title: string;
  readonly status: JobStatus;
  /** Unix seconds. */
  readonly createdAt: number;
  readonly tasks: number;
  readonly results: number;
  readonly failed: number;
  /** The billed thread-microseconds, also those of its spot checks. */
  readonly micros: number;
  /** Whether its spot checks have found a faulty machine, or a difference that is not decided. */
  readonly hasSuspects: boolean;
  /** Whether it has a confidence, and no reader has ended those checks yet. */
  readonly awaitsChecks: boolean;
  /** The machines that hold its tasks. */
  readonly machines: readonly { readonly name: string; readonly tasks: number }[];
  readonly obstacle?: Obstacle | undefined;
  readonly detail?: string | undefined;
  /** What the server holds of it. Only its user and the administrator are told. */
  readonly stored?: {
    readonly bytes: number;
    /** The number of results that stay until they are fetched or freed. */
    readonly unfetched: number;
    /** Unix seconds at which the rest expires. Undefined while there are unfetched results. */
    readonly until: number | undefined;
  };
}

export interface JobQuery {
  /** The newest jobs of a user (by default the caller) or of all, those that have not ended, or the caller's largest. */
  readonly of?: "user" | "all" | "queue" | "stored" | undefined;
  readonly user?: string | undefined;
  /** Asks instead for the jobs whose names begin like this. The caller's come first. */
  readonly prefix?: string | undefined;
  readonly limit: number;
}

/** Throws as {@link askScheduler}. */
export function listScheduledJobs(
  validator: string,
  query: JobQuery,
  signal: AbortSignal | undefined,
): Promise<JobSummary[]> {
  return askScheduler(validator, { path: SCHEDULER_JOBS_PATH }, { ...query }, signal);
}

/** A job whose name begins like this. The caller's come first. Throws as {@link askScheduler}. */
export async function findScheduledJob(
  validator: string,
  prefix: string,
  signal: AbortSignal | undefined,
): Promise<JobSummary | undefined> {
  return (await listScheduledJobs(validator, { prefix, limit: 1 }, signal))[0];
}

/** The caller's jobs that have one of these names. Throws as {@link askScheduler}. */
export function ownScheduledJobs(
  validator: string,
  names: readonly string[],
  signal: AbortSignal,
): Promise<JobSummary[]> {
  return inGroups(names, (some) =>
    askScheduler(validator, { path: SCHEDULER_JOBS_PATH }, { names: some.join(), limit: some.length }, signal),
  );
}

/** Deletes the results and kept inputs of a user's jobs, which must have ended. Throws as {@link askScheduler}. */
export function freeScheduledJobs(
  validator: string,
  user: string,
  names: readonly string[],
  signal: AbortSignal,
): Promise<JobSummary[]> {
  return inGroups(names, (some) => order(validator, user, some, "free", signal));
}

/** Drops a job's waiting tasks, and with `now` also stops the running ones. Throws as {@link listScheduledJobs}. */
export async function stopScheduledJob(
  validator: string,
  { user, name }: Pick<JobSummary, "user" | "name">,
  { now, signal }: { readonly now: boolean; readonly signal: AbortSignal },
): Promise<JobSummary> {
  const [job] = await order(validator, user, [name], now ? "cancel" : "close", signal);
  return job as JobSummary;
}

/** @throws ConunError `ARGUMENT_INVALID` if the job has ended for good. */
export function requireFundable(job: JobSummary): void {
  if (!hasEnded(job) || job.isPaused) return;
  if (job.status === "finished") throw failure("ARGUMENT_INVALID", `Job ${job.name} has finished; nothing was sent.`);
  throw failure("ARGUMENT_INVALID", `Job ${job.name} was cancelled, and cannot go on; nothing was sent.`, {
    hint: "Repeat its command. With the same --out, it computes only the missing results.",
  });
}

/** Raises a job's budget, and continues it if it is paused. @param amount Wei. Throws as {@link askScheduler}. */
export async function fundScheduledJob(
  validator: string,
  { user, name }: Pick<JobSummary, "user" | "name">,
  amount: bigint,
  signal: AbortSignal,
): Promise<void> {
  const micros = Math.min(threadMicrosOf(amount), Number.MAX_SAFE_INTEGER);
  if (!(micros > 0)) throw failure("ARGUMENT_INVALID", "The amount buys no computing time.");
  const fields = { user, names: name, action: "fund", micros };
  await askScheduler(validator, { method: "POST", path: SCHEDULER_JOBS_PATH }, fields, signal);
}

/** Lets every user of the lab read a job's results and logs. Throws as {@link askScheduler}. */
export async function shareScheduledJob(
  validator: string,
  { user, name }: Pick<JobSummary, "user" | "name">,
  signal: AbortSignal,
): Promise<void> {
  await order(validator, user, [name], "share", signal);
}

/** How many of a job's tasks are in each state. The rest of `total` was cancelled. */
export function countScheduledTasks({
  status,
  tasks,
  results,
  machines,
}: JobSummary): Record<"total" | "done" | "running" | "waiting", number> {
  const running = machines.reduce((sum, machine) => sum + machine.tasks, 0);
  const waiting = status === "open" || status === "complete" ? tasks - results - running : 0;
  return { total: tasks, done: results, running, waiting };
}

function order(
  validator: string,
  user: string,
  names: readonly string[],
  action: "cancel" | "close" | "free" | "share",
  signal: AbortSignal,
): Promise<JobSummary[]> {
  const fields = { user, names: names.join(), action };
  return askScheduler(validator, { method: "POST", path: SCHEDULER_JOBS_PATH }, fields, signal);
}

async function inGroups(
  names: readonly string[],
  ask: (names: readonly string[]) => Promise<JobSummary[]>,
): Promise<JobSummary[]> {
  const jobs: JobSummary[] = [];
  for (let at = 0; at < names.length; at += NAMES_AT_ONCE)
    jobs.push(...(await ask(names.slice(at, at + NAMES_AT_ONCE))));
  return jobs;
}
