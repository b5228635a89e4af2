/** What a worker tells its network about itself, and what it keeps from the public. */
import { causeOfRefusal, isRoutine, type ReportedJob, type WorkerReport } from "@conun/sdk/internal/status";
import type { HoldReason } from "../idle/rules.ts";
import type { RefusalReason } from "./refusal.ts";

const paused = (detail?: string): Pick<WorkerReport, "state" | "detail"> => ({ state: "paused", detail });

export const HOLD_STATES: Readonly<Record<HoldReason, Pick<WorkerReport, "state" | "detail">>> = {
  "in-use": { state: "owner-present" },
  "full-screen": { state: "owner-present" },
  paused: paused(),
  never: paused("set never to run"),
  hours: paused("outside its working hours"),
  unknown: paused("cannot detect whether it is in use"),
  battery: paused("on battery"),
  "other-load": paused("other programs use its processors"),
  hot: paused("too hot"),
  "no-seat": paused("no fleet node is available"),
  wrong: paused("failed its self-test"),
};

export const FULL_DISK_STATE: Pick<WorkerReport, "state" | "detail"> = paused("its disk is full");

/** The refusals whose details are only figures. Those of others may quote paths, URLs or the owner's costs. */
export const DETAILED_REFUSALS: readonly RefusalReason[] = [
  "memory-too-large",
  "resources-lacking",
  "disk-full",
  "task-too-long",
  "output-too-large",
  "too-slow",
];

/** A report for an open network: it does not say whether the machine is paused, and has no text of the machine's own. */
export function forPublic(report: WorkerReport): WorkerReport {
  const { state, containerFault, memory, gpus, openSince } = report;
  const isHeld = state === "owner-present" || state === "paused";
  // A paused worker judges no job, so what it last meant to do would be a wrong reason.
  const isCurrent = ({ running, refusal }: ReportedJob): boolean =>
    !isHeld || running !== undefined || !isRoutine(causeOfRefusal(refusal));
  return {
    state: isHeld || state === "ready" ? "undisclosed" : state,
    containerFault: containerFault === undefined ? undefined : "",
    // Only a worker with containers has published its size.
    threads: memory && report.threads,
    memory,
    gpus,
    openSince,
    jobs: report.jobs.filter(isCurrent).map(({ id, running, refusal }) => ({ id, running, refusal })),
  };
}
