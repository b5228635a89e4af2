import { hostname } from "node:os";
import { count, toNumber } from "@conun/cli-kit/internal";
import type { LocalState } from "../commands/status.ts";
import type { RecentEarnings } from "../earnings/recent.ts";
import { DEFAULT_GROUP } from "../fleet/groups.ts";
import type { SeatReport } from "../fleet/report.ts";
import type { SeatState } from "../fleet/seat-note.ts";
import { OWN } from "../fleet/status.ts";
import { HOLD_REASONS } from "../idle/rules.ts";
import type { Obstacle } from "../services/status/obstacles.ts";
import { cannotTell } from "../services/status/profit.ts";
import type { Prices } from "../simulate/costs.ts";
import type { Earned, MachineReport, SeatRow } from "./machine-report.ts";

/** Reasons against jobs that are told, the most frequent first. */
const REFUSALS = 3;
const WRONG: Obstacle = {
  code: "wrong",
  what: "It computed a wrong result",
  todo: "Check its memory and its cooling.",
};

/** This machine as the page shows it. @param obstacles What is in the way of everything. */
export function reportOf(
  { running, stuck, status }: LocalState,
  obstacles: readonly Obstacle[],
  earned: Earned | undefined,
): MachineReport {
  const live = running && status !== undefined;
  const blind = live ? cannotTell(status.profit) : undefined;
  const refusals = (live ? status.refusals : []).slice(0, REFUSALS).map(({ reason, meaning, jobs, batches }) => ({
    code: reason,
    what: meaning,
    todo: [jobs > 0 ? count(jobs, "job") : "", batches > 0 ? count(batches, "batch", "batches") : ""]
      .filter(Boolean)
      .join(", "),
  }));
  return {
    name: hostname(),
    state: !running ? "off" : stuck ? "silent" : stateOf(status),
    cores: live ? status.cores : undefined,
    reasons: [...(obstacles.length > 0 ? obstacles : refusals), ...(blind === undefined ? [] : [blind])],
    waits: live ? status.profit?.waits : undefined,
    earned,
  };
}

function stateOf(status: LocalState["status"]): MachineReport["state"] {
  if (status?.state === "draining") return "stopping";
  if (status?.works === false) return "watching";
  if (status?.run?.hold !== undefined) return "paused";
  return (status?.cores.running ?? 0) > 0 ? "working" : "idle";
}

/** A running node of a fleet as the page shows it. */
export function nodeReportOf({ state, code = "seeks-hub", cores }: SeatState): MachineReport {
  const node = { name: hostname(), earned: undefined };
  if (code === "computes") return { ...node, state: cores?.running ? "working" : "idle", cores, reasons: [] };
  const isHeld = HOLD_REASONS.some((reason) => reason === code);
  return { ...node, state: isHeld ? "paused" : "idle", cores: undefined, reasons: [{ code, what: state, todo: "" }] };
}

/** Machines of a fleet as the page shows them. @param days From the first to today, as in the books. */
export function seatRows(seats: readonly SeatReport[], days: readonly string[]): readonly SeatRow[] {
  return seats.map(({ seat, name, group, now, seenAt, out, byDay }) => ({
    ...(seat === OWN.seat && { isOwn: true }),
    ...{ name, group: group === DEFAULT_GROUP ? "" : group, running: now?.running ?? 0 },
    reason: out === undefined ? reasonOf(now) : WRONG,
    ...(now === undefined && seenAt !== undefined && { absentSince: seenAt / 1000 }),
    ...(out && { outAs: out.seat }),
    days: days.map((day) => toNumber(byDay.get(day) ?? 0n)),
  }));
}

function reasonOf(now: SeatReport["now"]): Obstacle | undefined {
  if (now === undefined) return { code: "not-connected", what: "It is not connected", todo: "" };
  return now.hold && { code: now.hold.reason, what: now.hold.text, todo: "" };
}

export function earnedOf({ week, days, hours }: RecentEarnings, { conPrice, currency }: Prices): Earned {
  const { gas, electricity } = week.costs;
  const con = toNumber(week.kept);
  return {
    week: con,
    paid: toNumber(week.earned),
    after: [
      ...(gas === undefined ? [] : ["gas" as const]),
      ...(electricity === undefined ? [] : ["electricity" as const]),
    ],
    worth: conPrice === undefined ? undefined : { amount: con * conPrice, currency },
    days: days.map(({ start, kept }) => ({ start, con: toNumber(kept) })),
    hours: hours.map(({ kept }) => toNumber(kept)),
  };
}
