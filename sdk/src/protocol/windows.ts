// Mirrors `Windows.sol`. Without a job's events at hand, ask the market for the end of a window: `getWindowEnd`.
import { current } from "./batch.ts";
import { decodeExtension } from "./extension.ts";
import type { ChainParameters, JobSpec } from "./market.ts";
import type { AllotmentId } from "./primitives.ts";
import { replaySeconds } from "./revealing.ts";
import { isProvable } from "./slots.ts";
import { batchRange } from "./spec.ts";
import type { BatchState } from "./state.ts";

/** What the length of a job's challenge windows depends on. */
export type WindowRules = Pick<
  JobSpec,
  "challengeWindow" | "extension" | "resolver" | "limits" | "taskCount" | "batchSize"
>;

const LONGEST_WINDOW = 30 * 86_400;
const HOLD_MARGIN = 60;

/** Whether a job's windows follow the revealed steps, and can be held: an optimistic job of version 2. */
export function hasHolds(spec: Pick<JobSpec, "extension" | "resolver">): boolean {
  return isProvable(spec) && decodeExtension(spec).replaySpeed > 0n;
}

const stepLimit = (spec: WindowRules, batch: bigint): bigint =>
  spec.limits.steps * BigInt(batchRange(spec, batch).count);

/**
 * Seconds from a batch's last reveal to its payment, unless it is on hold. In version 1 this is `challengeWindow`, which
 * the market shortens where workers drawn by lottery agree.
 *
 * @param steps The most steps that a result of the batch has revealed; left out, the step limit of a full batch.
 */
export function windowSeconds(spec: WindowRules, steps?: bigint, batch = 0n): number {
  if (!hasHolds(spec)) return spec.challengeWindow;
  const limit = stepLimit(spec, batch);
  const counted = steps === undefined || steps > limit ? limit : steps;
  return Math.min(LONGEST_WINDOW, spec.challengeWindow + Number(counted / decodeExtension(spec).replaySpeed));
}

/** As {@link windowSeconds}, while one of the batch's results is on hold. */
export function heldWindowSeconds(
  spec: WindowRules,
  { revealFloor }: Pick<ChainParameters, "revealFloor">,
  steps?: bigint,
  batch = 0n,
): number {
  const added = hasHolds(spec) ? replaySeconds(stepLimit(spec, batch)) + revealFloor + HOLD_MARGIN : 0;
  return Math.min(LONGEST_WINDOW, windowSeconds(spec, steps, batch) + added);
}

/** When the window of a batch ends in a job with holds or without disputes, in Unix seconds; zero unless all its results are revealed. */
export function windowEndOf(
  spec: WindowRules,
  parameters: Pick<ChainParameters, "revealFloor">,
  batch: BatchState,
  { revealedAt, onHold }: { readonly revealedAt: number; readonly onHold: ReadonlySet<AllotmentId> },
): number {
  if (batch.status !== "revealed") return 0;
  const results = current(batch).filter(({ status }) => status === "revealed");
  const steps = results.reduce((most, { totalSteps = 0n }) => (totalSteps > most ? totalSteps : most), 0n);
  return results.some(({ allotmentId }) => onHold.has(allotmentId))
    ? revealedAt + heldWindowSeconds(spec, parameters, steps, batch.batch)
    : revealedAt + windowSeconds(spec, steps, batch.batch);
}

/** The allotments whose results in a job are on hold: one of their results in it is contested, or was refuted. */
export function allotmentsOnHold(
  spec: Pick<JobSpec, "extension" | "resolver">,
  batches: Iterable<Pick<BatchState, "assignments">>,
): Set<AllotmentId> {
  const held = new Set<AllotmentId>();
  if (!hasHolds(spec)) return held;
  for (const { assignments } of batches) {
    for (const one of assignments) if (one.contests > 0 || one.status === "refuted") held.add(one.allotmentId);
  }
  return held;
}
