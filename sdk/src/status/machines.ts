import { shortLine, someNames } from "../short-text.ts";
import { HEARTBEAT_SECONDS } from "../storage/service/heartbeat.ts";
import type { WorkerReport } from "../storage/service/worker-report.ts";
import type { HeardWorker } from "./roster.ts";
import type { Amount, HeldTasks, Machine, MachineState } from "./types.ts";

export const isOff = ({ liveness, report }: HeardWorker): boolean =>
  liveness.status === "offline" || liveness.status === "silent" || report?.state === "stopped";

export const currentReport = (worker: HeardWorker): WorkerReport | undefined =>
  isOff(worker) ? undefined : worker.report;

/** How far the images are that a worker loads; empty if it loads none. */
function imageProgress(report: WorkerReport | undefined): string {
  const details = report?.jobs.flatMap(({ refusal, detail }) => (refusal === "preparing" && detail ? [detail] : []));
  return someNames([...new Set(details)]);
}

/** @param hasClaims Whether the chain shows it at work. */
export function stateOf(worker: HeardWorker, hasClaims = false): MachineState {
  const { report, liveness, isDraining } = worker;
  if (isOff(worker)) return "off";
  if (isDraining || report?.state === "draining") return "draining";
  if (report?.containerFault !== undefined) return "containers-broken";
  if (report?.state === "owner-present" || report?.state === "paused") return report.state;
  if (hasClaims || report?.jobs.some(({ running }) => running !== undefined)) return "busy";
  // The tasks of a stream occupy threads before they have a job.
  if ((report?.threads?.used ?? 0) > 0) return "busy";
  if (imageProgress(report) !== "") return "loading";
  if (liveness.status === "unknown") return "unknown";
  return report?.state === "ready" ? "idle" : "online";
}

/** For a machine that has missed two heartbeats, and does not count as off yet. */
function silenceText(worker: HeardWorker): string | undefined {
  const { liveness } = worker;
  const seconds = liveness.status === "unknown" || isOff(worker) ? 0 : Math.round(liveness.secondsSinceHeartbeat);
  return seconds > 2 * HEARTBEAT_SECONDS ? `no heartbeat for ${seconds} s; it may be off` : undefined;
}

export function machineOf(worker: HeardWorker, running: readonly HeldTasks[] = []): Machine {
  const { name, owner, operator, liveness, profile, report } = worker;
  const current = currentReport(worker);
  const offer = profile?.containers;
  const amountOf = (kind: "threads" | "memory" | "gpus", offered: number | undefined): Amount | undefined => {
    const total = report?.[kind]?.total ?? offered;
    return total === undefined ? undefined : { used: current?.[kind]?.used, total };
  };
  const state = stateOf(worker, running.length > 0);
  const details: Partial<Record<MachineState, string | undefined>> = {
    "containers-broken": current?.containerFault,
    paused: current?.detail,
    loading: imageProgress(current),
  };
  const gpus = amountOf("gpus", offer?.gpus.length);
  return {
    name,
    owner,
    operator,
    state,
    detail: details[state] || silenceText(worker),
    secondsSinceHeartbeat: liveness.status === "unknown" ? undefined : liveness.secondsSinceHeartbeat,
    threads: amountOf("threads", offer?.threads),
    memory: amountOf("memory", offer?.memory),
    gpus: gpus && { ...gpus, models: offer?.gpus.map(({ model }) => shortLine(model, 64)) ?? [] },
    ...(offer?.mounts && { mounts: offer.mounts }),
    running,
  };
}

export function describeMachineState({
  state,
  detail,
}: Pick<Machine, "state"> & Partial<Pick<Machine, "detail">>): string {
  return `${state.replace("-", " ")}${detail === undefined ? "" : ` (${detail})`}`;
}
