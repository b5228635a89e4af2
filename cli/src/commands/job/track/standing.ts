import { type Client, getJob, getJobSpec, getJobState, type Progress, progressOf } from "@conun/sdk";
import type { LongRunState, PastJob } from "@conun/sdk/internal";
import type { QueuedJob } from "@conun/sdk/internal/status";
import { hasResult } from "./segments.ts";

/** Where a job stands, in a word. */
export type Standing = "waiting" | "running" | "not final" | "done" | "incomplete" | "cancelled" | "expired" | "paused";

/** What tells where a job stands that has batches left. */
export interface Left {
  readonly postingDeadline: number;
  /** Undefined where nobody can be at work on it. */
  readonly progress: Pick<Progress, "waiting" | "claimed" | "committed" | "revealed"> | undefined;
}

/** @param now Unix seconds. */
export function standingBy(
  { closed, closedAt = 0 }: PastJob,
  { postingDeadline, progress }: Left,
  now: number,
): Standing {
  const { waiting = 0, claimed = 0, committed = 0, revealed = 0 } = progress ?? {};
  if (revealed > 0 && waiting + claimed + committed === 0) return "not final";
  if (closed && closedAt < postingDeadline && (progress === undefined || waiting > 0)) return "cancelled";
  if (claimed + committed + revealed > 0) return "running";
  return closed || now >= postingDeadline ? "expired" : "waiting";
}

/** Where the run of a job's long tasks stands. */
export function standingOfRun({ status, tasks }: LongRunState): Standing {
  const hasAllEnded = tasks.every((task) => task.status === "ended");
  if (status === "finished") return tasks.every(hasResult) ? "done" : "incomplete";
  return status === "running" && hasAllEnded ? "not final" : status;
}

/** Where a job stands. The events of its batches are read only while somebody may be at work on it. */
export async function standingOf(client: Client, job: PastJob, now: number, signal: AbortSignal): Promise<Standing> {
  const { id: jobId, block: fromBlock, batches, settledBatches, refundedBatches } = job;
  if (settledBatches + refundedBatches === batches) return refundedBatches === 0n ? "done" : "incomplete";
  const [{ spec }, { reserved }] = await Promise.all([
    getJobSpec(client, { jobId, fromBlock, signal }),
    getJob(client, { jobId, signal }),
  ]);
  const { postingDeadline } = spec;
  const isAlive = reserved > 0n || (!job.closed && now < postingDeadline);
  const state = isAlive ? await getJobState(client, { jobId, fromBlock, signal }) : undefined;
  const progress = state && progressOf(state, now);
  return standingBy(job, { postingDeadline, progress }, now);
}

export function countsText({ total, done, running, waiting }: QueuedJob["tasks"], unclaimed = "waiting"): string {
  const counts = { done, running, [unclaimed]: waiting, "stopped without a result": total - done - running - waiting };
  const parts = Object.entries(counts).flatMap(([what, tasks]) => (tasks === 0 ? [] : `${tasks} ${what}`));
  return parts.join(", ");
}
