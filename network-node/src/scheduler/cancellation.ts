// The two ways to end a job early. Its results so far stay.
import { hasEnded } from "@conun/sdk/internal/scheduler";
import type { Cluster, Job } from "./cluster.ts";
import { keepDroppedInputs, noteFetched } from "./kept-outputs.ts";

/** Stops a job's running tasks, and drops the others. */
export function cancel(cluster: Cluster, job: Job, isByAdministrator = false): void {
  endPause(cluster, job);
  if (hasEnded(job.row)) return;
  if (isByAdministrator) job.row.isStoppedByAdministrator = 1;
  cluster.setStatus(job, "cancelled");
  for (const task of job.assigned) {
    for (const machine of task.state.machines) cluster.apply(task, { type: "release", machine });
  }
  cluster.findNext(job);
  keepDroppedInputs(cluster, job);
  // Nobody can ever fetch these results, so they must not hold their user's quota.
  if (job.row.isProvisional) noteFetched(cluster, job, job.row.results);
}

/** Starts no further task of a job, and lets the running ones finish. */
export function close(cluster: Cluster, job: Job, isByAdministrator = false): void {
  endPause(cluster, job);
  const hasStartedAll = job.row.status === "complete" && job.next === undefined;
  if (hasEnded(job.row) || hasStartedAll) return;
  if (isByAdministrator) job.row.isStoppedByAdministrator = 1;
  cluster.setStatus(job, "closing");
  cluster.findNext(job);
}

/** Ends a closing job once no machine holds a task of it. */
export function finishClosing(cluster: Cluster, job: Job): void {
  if (job.row.status === "closing" && job.share.units === 0) cancel(cluster, job);
}

/** From now on, a larger budget does not continue the job. */
function endPause(cluster: Cluster, job: Job): void {
  job.row.isPaused = 0;
  cluster.changedJobs.add(job);
}
