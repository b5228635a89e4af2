/** The jobs of a lab's scheduler, as entries of the queue. Pure. */
import { type JobId, NOBODY } from "../protocol/primitives.ts";
import { countScheduledTasks, type JobSummary } from "../scheduler/job-list.ts";
import { shortLine } from "../short-text.ts";
import type { Names } from "./names.ts";
import { waitingReasons } from "./reasons.ts";
import type { HeardWorker } from "./roster.ts";
import type { HeldTasks, QueuedJob, WaitingReason } from "./types.ts";

const MAX_NAME = 80;
const MAX_DETAIL = 200;

/** @param all The jobs that may keep its machines busy. */
export function queuedJobOf(
  job: JobSummary,
  names: Names,
  workers: readonly HeardWorker[] = [],
  all: readonly JobSummary[] = [],
): QueuedJob {
  const { directory } = names;
  const tasks = countScheduledTasks(job);
  return {
    jobId: job.name as JobId,
    requester: directory?.users.find(({ name }) => name === job.user)?.accounts[0] ?? NOBODY,
    user: shortLine(job.user, MAX_NAME),
    name: shortLine(job.title, MAX_NAME) || undefined,
    role: undefined,
    pool: directory?.pool?.id ?? 0,
    postedAt: job.createdAt,
    tasks,
    machines: job.machines.map(({ name }) => shortLine(name, MAX_NAME)).sort(),
    waitingFor: tasks.waiting === 0 ? [] : reasonsOf(job, names, workers).map((one) => withUsers(one, workers, all)),
    children: [],
  };
}

/** What a machine holds of these jobs. */
export function scheduledTasksOn({ name: machine }: HeardWorker, jobs: readonly JobSummary[]): HeldTasks[] {
  return jobs.flatMap(({ name, user, machines }) => {
    const tasks = machines.find((one) => shortLine(one.name, MAX_NAME) === machine)?.tasks;
    return tasks === undefined ? [] : { jobId: name as JobId, user: shortLine(user, MAX_NAME), tasks };
  });
}

/** The machines' reports name only the users of the market's jobs. */
function withUsers(reason: WaitingReason, workers: readonly HeardWorker[], all: readonly JobSummary[]): WaitingReason {
  const busy = reason.cause === "busy" ? workers.filter(({ name }) => reason.machines.includes(name)) : [];
  const users = busy.flatMap((worker) => scheduledTasksOn(worker, all)).map(({ user }) => user);
  return { ...reason, users: [...new Set([...reason.users, ...users])].sort() };
}

function reasonsOf(
  { name, obstacle, detail }: JobSummary,
  names: Names,
  workers: readonly HeardWorker[],
): WaitingReason[] {
  const ofJob = { machines: [], users: [], detail: undefined };
  if (obstacle === "quota" || obstacle === "storage") return [{ ...ofJob, cause: obstacle }];
  if (obstacle === "machine" && detail !== undefined) {
    return [{ ...ofJob, cause: "declined", detail: shortLine(detail, MAX_DETAIL) }];
  }
  // Machines report only on the market's jobs.
  const unreported = obstacle === undefined ? "starting" : "resources";
  return waitingReasons(name, workers, names).map((one) =>
    one.cause === "no-report" ? { ...one, cause: unreported } : one,
  );
}
