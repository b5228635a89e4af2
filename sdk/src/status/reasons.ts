/** Why a job's tasks wait, by the workers' reports. Pure. */

import { someNames } from "../short-text.ts";
import { HEARTBEAT_SECONDS } from "../storage/service/heartbeat.ts";
import type { WaitingCause } from "../storage/service/waiting-causes.ts";
import { causeOfRefusal, isRoutine } from "../storage/service/waiting-causes.ts";
import { reportedId } from "../storage/service/worker-report.ts";
import { isOff, stateOf } from "./machines.ts";
import type { Names } from "./names.ts";
import type { HeardWorker } from "./roster.ts";
import type { BudgetShortage, WaitingReason } from "./types.ts";

/** In the order in which reasons are listed. */
const WORDS: Readonly<Record<WaitingCause, string>> = {
  budget: "the budget has too little free for another batch",
  quota: "a task's time limit is more than is left of the user's quota",
  storage: "unfetched results fill the user's storage quota",
  "no-machines": "no machine has joined",
  starting: "about to take a task",
  loading: "loading the image or program",
  busy: "busy",
  reserved: "keeping resources free for a larger task",
  "owner-present": "owner present",
  paused: "paused",
  draining: "draining",
  off: "off",
  "containers-broken": "containers broken",
  "not-allowed": "requester not allowed",
  memory: "too little memory",
  resources: "lacks what a task needs",
  excluded: "excluded from these tasks",
  declined: "declines the job",
  "no-report": "has not reported on this job",
};
const ORDER = Object.keys(WORDS);

const SHORTAGES: Readonly<Record<BudgetShortage, string>> = {
  reserved: "the budget is reserved for batches that are not final yet",
  unfunded: "the job's project has not paid enough yet",
  "used-up": "the budget is used up",
};

function causeAt(
  worker: HeardWorker,
  jobId: string,
  isNew: boolean,
): { cause: WaitingCause; detail?: string | undefined } {
  const { report } = worker;
  if (isOff(worker)) return { cause: "off" };
  const state = stateOf(worker);
  if (state === "draining") return { cause: state };
  const entry = report?.jobs.find(({ id }) => id === reportedId(jobId));
  const cause = entry && causeOfRefusal(entry.refusal);
  if (cause === "containers-broken") return { cause, detail: report?.containerFault || undefined };
  if (cause === "declined") {
    return { cause, detail: [entry?.refusal?.replaceAll("-", " "), entry?.detail].filter(Boolean).join(": ") };
  }
  // Such a refusal would outlast a pause.
  if (cause !== undefined && !isRoutine(cause)) return { cause, detail: entry?.detail };
  if (report?.state === "owner-present" || report?.state === "paused") {
    return { cause: report.state, detail: report.detail };
  }
  if (cause === "loading") return { cause, detail: entry?.detail };
  if (cause === "starting" && entry?.running !== undefined) return { cause: "busy" };
  const unreported = isNew && report !== undefined ? "starting" : "no-report";
  return { cause: cause ?? (state === "busy" ? "busy" : unreported) };
}

/**
 * @param workers Those that may claim the job.
 * @param seconds For how long the job has waited. Reports come with heartbeats, so they may not have a new job yet.
 */
export function waitingReasons(
  jobId: string,
  workers: readonly HeardWorker[],
  names: Pick<Names, "user">,
  seconds: number = Number.POSITIVE_INFINITY,
): WaitingReason[] {
  if (workers.length === 0) return [{ cause: "no-machines", machines: [], users: [], detail: undefined }];
  const reasons = new Map<string, WaitingReason>();
  for (const worker of workers) {
    const { cause, detail } = causeAt(worker, jobId, seconds < 2 * HEARTBEAT_SECONDS);
    const key = `${cause} ${detail}`;
    const { machines = [], users = [] } = reasons.get(key) ?? {};
    const jobs = cause === "busy" ? (worker.report?.jobs ?? []) : [];
    const served = jobs.flatMap(({ running }) => (running === undefined ? [] : names.user(running.requester)));
    const all = [...new Set([...users, ...served])].sort();
    reasons.set(key, { cause, detail, machines: [...machines, worker.name], users: all });
  }
  return [...reasons.values()].sort((a, b) => ORDER.indexOf(a.cause) - ORDER.indexOf(b.cause));
}

export function describeReason({ cause, shortage, machines, users, detail }: WaitingReason): string {
  const where = machines.length === 0 ? "" : `${someNames(machines)}: `;
  const whose = users.length === 0 ? "" : ` with jobs of ${someNames(users)}`;
  const words = shortage === undefined ? WORDS[cause] : SHORTAGES[shortage];
  return `${where}${words}${whose}${detail === undefined ? "" : ` (${detail})`}`;
}
