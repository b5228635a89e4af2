/** How a stop reaches the requester of a task stream, which may have no open job. */
import { getDirectory } from "../../access/directory.ts";
import { isStoppedByAdministrator } from "../../access/stopped-jobs.ts";
import { signing } from "../../client/write.ts";
import { failure } from "../../errors/failure.ts";
import { hasStopRequest, sendStopRequest } from "../../storage/http/stops.ts";
import { streamKeyOf } from "../track/stream-link.ts";
import type { JobView } from "../types/job-view.ts";

/** Under the stream's key, a request differs from the stop of one job, and workers do not act on it. */
const stopTargetOf = ({ id, spec, hint }: Pick<JobView, "id" | "spec" | "hint">) => ({
  id: streamKeyOf(spec) ?? id,
  spec,
  hint,
});

/** @param job Any job of the stream. @returns Whether a storage service has taken the request. */
export const requestStreamStop = (job: JobView, signal: AbortSignal | undefined): Promise<boolean> =>
  sendStopRequest(stopTargetOf(job), signing(job.client).signer, signal);

export const hasStreamStop = (job: Pick<JobView, "id" | "spec" | "hint">, signal?: AbortSignal): Promise<boolean> =>
  hasStopRequest(stopTargetOf(job), signal);

/**
 * Asks the job's storage services and one validator. It also resolves in an outage, and when the signal aborts.
 *
 * @param job Any job of the stream.
 * @throws ConunError `NO_MATCH` if the user or the administrator has stopped the stream.
 */
export async function requireNotStopped(job: JobView, signal: AbortSignal | undefined): Promise<void> {
  const refuseIf = async (isStopped: Promise<boolean>, how: string): Promise<void> => {
    if (!(await isStopped.catch(() => false))) return;
    throw failure("NO_MATCH", `The task stream of job ${job.id.slice(0, 10)} was cancelled ${how}.`, {
      details: { jobId: job.id },
      hint: "It takes no further tasks. Run your program again to start a new stream.",
    });
  };
  const isListed = getDirectory(job.client, { signal }).then((directory) => isStoppedByAdministrator(directory, job));
  await Promise.all([
    refuseIf(hasStreamStop(job, signal), "with `conun job cancel`"),
    refuseIf(isListed, "by the network's administrator or in the web app"),
  ]);
}
