import type { WriteOptions } from "../../client/write.ts";
import type { Progress } from "../track/progress.ts";
import type { JobView } from "../types/job-view.ts";

/**
 * A listener for each poll of a job. It starts to close the job once all results are committed, so that closing
 * shares a block with the last reveal. The caller must still `leave` the job, which waits for this and repeats it if it failed.
 *
 * @returns Whether closing has started.
 */
export function earlyCloser(job: JobView, options: WriteOptions): (progress: Progress) => boolean {
  let hasStarted = false;
  return ({ waiting, claimed, closed }) => {
    if (hasStarted || closed || waiting + claimed > 0) return hasStarted;
    hasStarted = true;
    job.leave({ ...options, closeOnly: true }).catch(() => undefined);
    return true;
  };
}
