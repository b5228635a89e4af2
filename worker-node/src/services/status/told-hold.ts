import type { Hold, HoldReason } from "../../idle/rules.ts";

/** A hold in a worker's status. Programs know a closed list of reasons: to them a machine that computed wrongly is paused. */
export interface ToldHold extends Omit<Hold, "reason"> {
  readonly reason: Exclude<HoldReason, "wrong">;
  readonly computedWrongly?: true;
  /** For which it has held. */
  readonly seconds: number;
}

export function toldHold({ reason, ...hold }: Hold, seconds: number): ToldHold {
  return { ...hold, seconds, ...(reason === "wrong" ? { reason: "paused", computedWrongly: true } : { reason }) };
}

export function reasonOf(hold: ToldHold): HoldReason {
  return hold.computedWrongly ? "wrong" : hold.reason;
}
