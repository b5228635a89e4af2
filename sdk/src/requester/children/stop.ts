/** Has workers abandon the running tasks of jobs. Closing a job alone lets them finish. */

import type { Client } from "../../client/client.ts";
import type { PostedJob } from "../../client/events/jobs.ts";
import { chainTime } from "../../client/time.ts";
import { signing, type WriteOptions } from "../../client/write.ts";
import { wasStoppedByAdministrator } from "../../extensions/client.ts";
import { current } from "../../protocol/batch.ts";
import type { JobState } from "../../protocol/state.ts";
import { nextLook } from "../../rpc/poll.ts";
import { hasStopRequest, sendStopRequest } from "../../storage/http/stops.ts";
import type { JobView } from "../types/job-view.ts";
import { descendantsOf } from "./find.ts";
import { DEPENDENT_ROLES } from "./tree.ts";

/** Milliseconds for which workers' hand-backs are waited for. */
const HAND_BACK_MS = 20_000;

interface OwnJob {
  readonly job: Pick<JobView, "id" | "spec" | "hint" | "client" | "state">;
  /** Signs as the job's requester. */
  readonly requester: Client;
}

interface Stopping {
  /** Lists the jobs. It is called again once they are closed: another process may have posted one meanwhile. */
  readonly list: () => Promise<readonly OwnJob[]>;
  readonly close: () => Promise<unknown>;
  readonly signal?: AbortSignal | undefined;
}

/** Closes jobs, asks their workers to stop, and waits for that. @returns The number of tasks that workers still hold. */
export async function stopJobs({ list, close, signal }: Stopping): Promise<number> {
  /** By job: whether a storage service has taken the request. */
  const requested = new Map<string, boolean>();
  const request = async (): Promise<readonly OwnJob[]> => {
    const jobs = await list();
    const send = async ({ job, requester }: OwnJob): Promise<unknown> =>
      requested.set(job.id, await sendStopRequest(job, signing(requester).signer, signal));
    await Promise.all(jobs.filter(({ job }) => !requested.get(job.id)).map(send));
    return jobs;
  };
  // Workers look for the request as soon as they see a job closed.
  await request();
  await close();
  const jobs = (await request()).map(({ job }) => job);
  return tasksHeldAfterStop(jobs, signal, (id) => requested.get(id) === true);
}

/** Waits for workers' hand-backs. @param wasAnnounced Whether they can know of a job's stop. */
export async function tasksHeldAfterStop(
  jobs: readonly Pick<JobView, "id" | "client" | "state">[],
  signal: AbortSignal | undefined,
  wasAnnounced: (id: string) => boolean = () => true,
): Promise<number> {
  const end = performance.now() + HAND_BACK_MS;
  const handedBack = async (job: (typeof jobs)[number]): Promise<number> => {
    for (; ; await nextLook(job.client.pollingMs, signal)) {
      const state = await job.state({ signal });
      const tasks = claimedTasks(state, await chainTime(job.client, signal));
      if (tasks === 0 || !wasAnnounced(job.id) || performance.now() >= end) return tasks;
    }
  };
  return (await Promise.all(jobs.map(handedBack))).reduce((all, tasks) => all + tasks, 0);
}

/**
 * Stops a job with its checks, backups and reposts, and has those refunded.
 *
 * @param unstoppedSegments Given if the job itself has been stopped with its long run: what workers still hold of that.
 * @returns As {@link stopJobs}.
 */
export async function stopWithChildren(
  job: JobView,
  jobOf: (posted: PostedJob) => JobView,
  options: WriteOptions,
  unstoppedSegments: number | undefined,
): Promise<number> {
  const isStopped = unstoppedSegments !== undefined;
  const { signal } = options;
  const findChildren = async (): Promise<JobView[]> => (await descendantsOf(job, DEPENDENT_ROLES, signal)).map(jobOf);
  let children: JobView[] = [];
  const list = async (): Promise<OwnJob[]> => {
    children = await findChildren();
    return (isStopped ? children : [job, ...children]).map((one) => ({ job: one, requester: job.client }));
  };
  const close = async (): Promise<void> => {
    if (!isStopped) await job.leave(options);
    await Promise.all((await findChildren()).map((child) => child.leave(options)));
  };
  const unstopped = await stopJobs({ list, close, signal });
  await Promise.all(children.map((child) => child.cancel(options)));
  return unstopped + (unstoppedSegments ?? 0);
}

/** Whether the administrator has stopped a job, or its requester, perhaps from another process. It then gets no further child job. */
export async function wasStopped(job: JobView, signal: AbortSignal | undefined): Promise<boolean> {
  if (await wasStoppedByAdministrator(job.client, job)) return true;
  return (await job.state({ signal })).closed && hasStopRequest(job, signal);
}

/** The tasks that a worker is computing, also as an auditor or a voter. @param now Unix seconds. */
function claimedTasks({ batches }: JobState, now: number): number {
  return [...batches.values()]
    .filter((batch) => current(batch).some(({ status, deadline }) => status === "claimed" && deadline >= now))
    .reduce((all, { count }) => all + count, 0);
}
