// How a lab's users list the scheduler's jobs, and end them early.
import { fetchWithCredentials } from "../credentials.ts";
import { failure } from "../errors/failure.ts";
import { refusalIn } from "../rpc/refusals.ts";
import type { Obstacle } from "./messages.ts";

export const SCHEDULER_JOBS_PATH = "/scheduler/jobs";

const TIMEOUT_MS = 10_000;

/**
 * An open job takes tasks. A complete one has all its tasks, and a finished one all their results. A closing one starts no
 * further task, and is cancelled when the running ones have ended.
 */
export type JobStatus = "open" | "complete" | "closing" | "finished" | "cancelled";

export const hasEnded = ({ status }: { readonly status: JobStatus }): boolean =>
  status === "finished" || status === "cancelled";

/** What every user of the lab can know about a job. */
export interface JobSummary {
  /** The job's id. */
  readonly name: string;
  readonly user: string;
  readonly isOwn: boolean;
  readonly isPrivate: boolean;
  /** As its user wrote it. */
  readonly title: string;
  readonly status: JobStatus;
  /** Unix seconds. */
  readonly createdAt: number;
  readonly tasks: number;
  readonly results: number;
  readonly failed: number;
  /** The billed thread-microseconds. */
  readonly micros: number;
  /** The machines that hold its tasks. */
  readonly machines: readonly { readonly name: string; readonly tasks: number }[];
  readonly obstacle?: Obstacle | undefined;
  readonly detail?: string | undefined;
}

export interface JobQuery {
  /** The newest jobs of a user (by default the caller) or of all, or the jobs that have not ended. */
  readonly of?: "user" | "all" | "queue" | undefined;
  readonly user?: string | undefined;
  /** Asks instead for the jobs whose names begin like this. The caller's come first. */
  readonly prefix?: string | undefined;
  readonly limit: number;
}

/** @throws ConunError `INVITATION_REFUSED`, `NETWORK_UNREACHABLE`. */
export function listScheduledJobs(
  validator: string,
  query: JobQuery,
  signal: AbortSignal | undefined,
): Promise<JobSummary[]> {
  return ask(validator, "GET", { ...query }, signal);
}

/** Drops a job's waiting tasks, and with `now` also stops the running ones. Throws as {@link listScheduledJobs}. */
export async function stopScheduledJob(
  validator: string,
  { user, name }: Pick<JobSummary, "user" | "name">,
  { now, signal }: { readonly now: boolean; readonly signal: AbortSignal },
): Promise<JobSummary> {
  const [job] = await ask(validator, "POST", { user, name, stop: now ? "now" : "queued" }, signal);
  return job as JobSummary;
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

async function ask(
  validator: string,
  method: string,
  fields: Readonly<Record<string, string | number | undefined>>,
  signal: AbortSignal | undefined,
): Promise<JobSummary[]> {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(fields)) if (value !== undefined) query.set(name, String(value));
  const unreachable = (cause: unknown): never => {
    signal?.throwIfAborted();
    throw failure("NETWORK_UNREACHABLE", `The scheduler at ${validator} does not answer.`, { cause });
  };
  const limited = AbortSignal.any([AbortSignal.timeout(TIMEOUT_MS), ...(signal ? [signal] : [])]);
  const url = `${validator}${SCHEDULER_JOBS_PATH}?${query}`;
  const response = await fetchWithCredentials(url, { method, signal: limited }).catch(unreachable);
  const body = await response.json().catch(unreachable);
  if (response.ok) return body as JobSummary[];
  const reason = String(Object(body).error?.message);
  if (response.status >= 429) return unreachable(reason);
  const refusal = refusalIn(response.status, (name) => response.headers.get(name));
  throw refusal ?? failure("ARGUMENT_INVALID", `The scheduler refuses the request: ${reason}.`);
}
