import { failure } from "../../errors/failure.ts";
import { PROVABLE_STEPS } from "../../protocol/slots.ts";
import type { EstimateOptions } from "../options.ts";

/** The step limits of a batch's tasks add up to less than this: `SpecRules.sol`. */
export const BATCH_STEPS_BOUND = 1n << 48n;

/** @throws ConunError `ARGUMENT_INVALID` for a step limit that the market refuses in every kind of job. */
export function requireStepBounds({ limits: { steps } = {}, batchSize }: EstimateOptions): void {
  if (steps === undefined) return;
  if (steps < 1n || steps > PROVABLE_STEPS) {
    throw failure("ARGUMENT_INVALID", `limits.steps: ${steps} is not from 1 to ${PROVABLE_STEPS} (2^40 - 1025).`, {
      hint: `Give a step limit of at most ${PROVABLE_STEPS}. For longer tasks, give a budget instead: they then run in segments.`,
    });
  }
  const largest = Number((BATCH_STEPS_BOUND - 1n) / BigInt(steps));
  if (batchSize === undefined || batchSize <= largest) return;
  throw failure("ARGUMENT_INVALID", `batchSize: ${batchSize} tasks of ${steps} steps reach 2^48, a batch's limit.`, {
    hint: `Give a batch size of at most ${largest}, or a lower step limit.`,
  });
}
