import { hasSeed } from "./audits.ts";
import { type BatchClock, fillEnd } from "./filling.ts";
import type { ChainParameters, JobSpec } from "./market.ts";
import { batchRange } from "./spec.ts";
import { SLOWEST_STEPS } from "./speeds.ts";
import type { BatchState } from "./state.ts";

/** Seconds in which a slow machine takes so many steps once more. */
export const replaySeconds = (steps: bigint): number => Number(steps / SLOWEST_STEPS);

/** The last second before results that were committed to and not shown cost their bonds. */
export function revealDeadline(
  spec: JobSpec,
  batch: BatchState,
  clock: Pick<BatchClock, "fillDeadline">,
  parameters: Pick<ChainParameters, "fillTimeout" | "revealFloor">,
): number {
  const steps = spec.limits.steps * BigInt(batchRange(spec, batch.batch).count);
  // Whoever waits for an audit that nobody takes can reveal at the end of the time for it.
  const audit = hasSeed(spec, batch) ? parameters.fillTimeout : 0;
  return fillEnd(batch, clock, parameters) + parameters.revealFloor + replaySeconds(steps) + audit;
}
