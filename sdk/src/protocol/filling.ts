import { isHeld } from "./attempts.ts";
import { current, lastAttempt } from "./batch.ts";
import type { ChainParameters, JobSpec } from "./market.ts";
import type { BatchState } from "./state.ts";

/** Attempts at a slot are counted in 8 bits. */
export const MAX_TURN = 255;

/** What the chain says of a batch beside its events; see `IMarketTypes.Batch`. Unix seconds. */
export interface BatchClock {
  readonly fillDeadline: number;
  /** When its results can be settled, as they stand; zero while not all that will be shown is there. */
  readonly windowEnd: number;
}

/** Whether a job still begins batches. Those that somebody has committed to can be filled whatever has happened since. */
export function begins(
  { postingDeadline }: Pick<JobSpec, "postingDeadline">,
  { closed, now }: { readonly closed: boolean; readonly now: number },
): boolean {
  return !closed && now < postingDeadline;
}

/** Whether nothing of a batch is public yet. From the first reveal on nobody new is let in. */
export function isFilling(batch: BatchState): boolean {
  return batch.status === "open" && current(batch).every(({ status }) => status !== "revealed");
}

/** Whether somebody has committed to a batch, and others can still come. */
export function canBeJoined(batch: BatchState): boolean {
  return batch.committed > 0 && isFilling(batch);
}

/** The number of the attempt that a claim of a slot would take now; undefined while somebody holds it. A claim whose time is over does not. */
export function nextAttempt(batch: Pick<BatchState, "assignments">, slot: number, now: number): number | undefined {
  const last = lastAttempt(batch, slot);
  if (last === undefined) return 0;
  const lapsed = last.status === "claimed" && now > last.deadline;
  return (isHeld(last) && !lapsed) || last.turn === MAX_TURN ? undefined : last.turn + 1;
}

/**
 * When the time to fill the slots of a batch is over, somebody having committed. A claim without a commitment counts as
 * one that ends at its deadline, whether anybody has ended it or not.
 */
export function fillEnd(
  batch: BatchState,
  { fillDeadline }: Pick<BatchClock, "fillDeadline">,
  { fillTimeout }: Pick<ChainParameters, "fillTimeout">,
): number {
  const claims = current(batch).filter(({ status }) => status === "claimed");
  return Math.max(fillDeadline, ...claims.map(({ deadline }) => deadline + fillTimeout));
}

/** Whether no slot of a batch can be filled any more, an audit's apart. */
export function isFilled(
  batch: BatchState,
  clock: Pick<BatchClock, "fillDeadline">,
  parameters: Pick<ChainParameters, "fillTimeout">,
  now: number,
): boolean {
  return batch.committed > 0 && (batch.committed === batch.slots || now >= fillEnd(batch, clock, parameters));
}

/** Until when the slot of an audit can be claimed: as long again as others could fill the slots before. */
export function auditEnd(
  batch: BatchState,
  clock: Pick<BatchClock, "fillDeadline">,
  parameters: Pick<ChainParameters, "fillTimeout">,
): number {
  return fillEnd(batch, clock, parameters) + parameters.fillTimeout;
}
