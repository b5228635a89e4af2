import type { AssignmentState, BatchState } from "@conun/sdk/internal";
import { isHeld, lastAttempt } from "@conun/sdk/protocol";

/** What the market's own views say of a slot. */
export interface SlotState extends Pick<AssignmentState, "status" | "turn"> {
  readonly allotmentId: number;
  /** Commitments of its batch; undefined where that was not asked. */
  readonly committed?: number;
  /** Challenges and data requests that are open against its result; undefined where that was not asked. */
  readonly contests?: number;
}

/**
 * In what the market's views differ from its events, as far as money of one allotment hangs on it; undefined if in nothing.
 *
 * @param batch As the events tell it; undefined where they tell nothing of it.
 */
export function disagreement(
  batch: BatchState | undefined,
  slot: number,
  allotment: number,
  seen: SlotState,
): string | undefined {
  const told = batch && lastAttempt(batch, slot);
  const isOurs = (one: Pick<SlotState, "allotmentId" | "status"> | undefined): boolean =>
    one?.allotmentId === allotment && isHeld(one);
  if (!isOurs(told) && !isOurs(seen)) return undefined;
  if (told?.status !== seen.status || told.turn !== seen.turn) {
    return `attempt ${seen.turn} is ${seen.status}, not ${told === undefined ? "unknown" : `${told.turn} ${told.status}`}`;
  }
  const { committed = batch?.committed, contests = told.contests } = seen;
  if (committed !== batch?.committed) return `${committed} have committed, not ${batch?.committed}`;
  return contests === told.contests ? undefined : `${contests} contests are open, not ${told.contests}`;
}
