import { batchCount } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import type { Draft } from "./draft.ts";
import type { PreparedJob } from "./preparer.ts";

/**
 * How many container batches to claim beyond those that can start, so that short tasks share transactions. Nobody else can run
 * what waits here, and later tasks may be long. So it is no more than have ended here, nor than a member's part of the rest.
 *
 * @param free Tasks of the job that can start now.
 * @param seconds For how long the threads that the job has here should have work.
 */
export function batchesAhead(
  { job, taskSeconds, timedBatches }: PreparedJob,
  drafts: readonly Draft[],
  free: number,
  seconds: number,
): number {
  const running = drafts.filter((draft) => draft.job === job && draft.isActive && draft.started > draft.done);
  // Short tasks end first, so the average does not show a long one yet.
  if (running.some(({ lastStartedAt }) => steadyNow() - lastStartedAt > seconds * 1000)) return 0;
  const width = running.reduce((sum, { started, done }) => sum + started - done, free);
  const tasks = width * Math.floor(seconds / Math.max(taskSeconds, 1e-3));
  const part = (Number(batchCount(job.spec)) - job.batches.size) / (job.members?.size ?? 1);
  return Math.max(0, Math.floor(Math.min(tasks / job.spec.batchSize, timedBatches, part - 1)));
}
