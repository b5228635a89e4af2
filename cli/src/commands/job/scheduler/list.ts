/** The rows of `conun job list` for the jobs of a lab's scheduler. */
import type { Address, JobId } from "@conun/sdk";
import { type PastJob, weiOfThreadMicros } from "@conun/sdk/internal";
import { type JobSummary, listScheduledJobs, type Names } from "@conun/sdk/internal/status";
import type { Standing } from "../track/standing.ts";

interface ScheduledRow extends Pick<PastJob, "id" | "name" | "postedAt" | "tasks" | "spent"> {
  readonly user: string;
  readonly state: Standing;
  readonly failed: number;
}

export function standingOfScheduled({ status, machines, isPaused }: JobSummary): Standing {
  if (isPaused) return "paused";
  if (status === "finished") return "done";
  if (status === "cancelled") return "cancelled";
  return machines.length > 0 ? "running" : "waiting";
}

/** @param requester Undefined for the jobs of all users. */
export async function scheduledRows(
  names: Names,
  {
    requester,
    isOwn,
    limit,
  }: { readonly requester: Address | undefined; readonly isOwn: boolean; readonly limit: number },
  signal: AbortSignal,
): Promise<ScheduledRow[]> {
  const validator = names.directory?.scheduler;
  if (validator === undefined) return [];
  const whose =
    requester === undefined ? ({ of: "all" } as const) : { user: isOwn ? undefined : names.user(requester) };
  const jobs = await listScheduledJobs(validator, { ...whose, limit }, signal);
  return jobs.map((job) => ({
    id: job.name as JobId,
    name: job.title || undefined,
    user: job.user,
    state: standingOfScheduled(job),
    postedAt: job.createdAt,
    tasks: BigInt(job.tasks),
    failed: job.failed,
    spent: weiOfThreadMicros(job.micros),
  }));
}
