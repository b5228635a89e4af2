import type { Obstacle } from "../services/status/obstacles.ts";
import type { Shortfall } from "../services/status/profit.ts";
import type { TaskCounts } from "../services/status/task-tally.ts";
import type { NodeAccount } from "./owner-view.ts";

/** What was earned in some time, in CON, after the costs that are known. */
export interface Earned {
  readonly week: number;
  /** The same before costs. */
  readonly paid?: number;
  /** Costs that were taken off. */
  readonly after: readonly ("gas" | "electricity")[];
  /** The same in the reader's money. */
  readonly worth: { readonly amount: number; readonly currency: string } | undefined;
  /** The last days, each with its beginning in unix seconds. */
  readonly days: readonly { readonly start: number; readonly con: number }[];
  /** By hour of the day. */
  readonly hours: readonly number[];
}

/** A machine as the page shows it. */
export interface MachineReport {
  readonly name: string;
  readonly state: "off" | "silent" | "stopping" | "watching" | "working" | "paused" | "idle";
  readonly cores: { readonly running: number; readonly limit: number } | undefined;
  /** Undefined on a machine that has never been set up. */
  readonly tasks?: TaskCounts | undefined;
  readonly reasons: readonly Obstacle[];
  /** While no job pays its costs: what an hour of a core has to bring, and what the best one does. */
  readonly waits?: Pick<Shortfall, "currency" | "needsPerHour" | "paysPerHour"> | undefined;
  /** Undefined where nobody can tell: no owner, or no chain. */
  readonly earned: Earned | undefined;
  /** What a node of a public fleet has earned. */
  readonly account?: NodeAccount | undefined;
}

/** A machine that computes for this one. */
export interface SeatRow {
  readonly name: string;
  /** Whether it is the hub's own machine. */
  readonly isOwn?: boolean;
  readonly group: string;
  /** What keeps it from computing; undefined while it does. */
  readonly reason: Obstacle | undefined;
  readonly running: number;
  /** Since when it is not connected, in unix seconds. */
  readonly absentSince?: number | undefined;
  /** Its id, if it is out for computing wrongly. */
  readonly outAs?: string | undefined;
  /** CON by day, the last one today. */
  readonly days: readonly number[];
}

/** What the page asks for. */
export interface PageData {
  readonly machines: readonly MachineReport[];
  readonly seats: readonly SeatRow[];
}
