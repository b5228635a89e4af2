import { ceilDiv, MILLION, max, min, PRICED_STEPS } from "../../protocol/amounts.ts";
import type { JobSpec, TaskLimits, Terms } from "../../protocol/market.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import { firstSlots } from "../../protocol/slots.ts";
import type { Measurement } from "../local/measure.ts";
import { auditRateOf } from "./judge.ts";

/**
 * Batches that a budget should hold at once: what one reserves, the others cannot. Results that can be challenged hold it
 * until their window is over.
 */
export const BATCHES_AT_ONCE = { votes: 4n, proofs: 16n } as const;
/** Wei of CON that are little enough to be tied up so that all batches can run at once: what is not used comes back. */
export const LITTLE = 5n * 10n ** 18n;
/** So many times what a job is expected to cost are not much either: a batch reserves two slots at ten times its steps. */
const TIMES_EXPECTED = 25n;
/** More than such a part of what an account has is much in any case. */
export const FUNDS_PARTS = 2n;

export interface CostView {
  readonly taskFee: bigint;
  readonly stepPrice: bigint;
  readonly replicas: number;
  readonly maxReplicas: number;
  /** Parts of a million. */
  readonly fee: number;
}

/** Wei that a batch of so many tasks reserves: `Pricing.worstCase` of the contracts. */
export function worstCaseOf(tasks: bigint, steps: bigint, cost: CostView): bigint {
  const slots = BigInt(Math.max(cost.replicas + 1, cost.maxReplicas));
  const each = cost.taskFee * tasks + ceilDiv(cost.stepPrice * steps * tasks, PRICED_STEPS);
  return slots * each + ceilDiv(slots * each * BigInt(cost.fee), MILLION);
}

/** Wei that so many tasks reserve if all their batches run at once. */
export function reservedBy(tasks: bigint, batchSize: bigint, { steps }: TaskLimits, cost: CostView): bigint {
  const rest = tasks % batchSize;
  return (
    (tasks / batchSize) * worstCaseOf(batchSize, steps, cost) + (rest === 0n ? 0n : worstCaseOf(rest, steps, cost))
  );
}

/** The highest step limit, roughly, at which a budget holds so many tasks at once. Below zero if there is none. */
export function stepsHeldBy(budget: bigint, tasks: bigint, cost: CostView): bigint {
  const each = budget / tasks - worstCaseOf(1n, 0n, cost) - 1n;
  return (each * PRICED_STEPS) / max(1n, worstCaseOf(1n, PRICED_STEPS, { ...cost, taskFee: 0n }));
}

/** What a job is expected to cost, in wei. */
export interface CostEstimate {
  /** What one full batch reserves while it runs. */
  readonly worstCase: bigint;
  /** What all batches would reserve if they ran at once. */
  readonly tiedUp: bigint;
  /** What the job will cost by the measured tasks, fees and likely audits included; at the limits if none was measured. */
  readonly expected: bigint;
  /** The requester's protocol fee in `expected`. */
  readonly fees: bigint;
  /** A budget that lets the job run well: room for all batches at once unless that is much, else for some beside what is expected with a fifth more. */
  readonly suggestedBudget: bigint;
}

/** What a planned job is expected to cost. @param funds Wei of CON that its requester has; plenty if left out. */
export function estimateCost(
  spec: JobSpec,
  measured: Measurement | undefined,
  terms: Terms,
  funds?: bigint,
): CostEstimate {
  const cost: CostView = {
    taskFee: spec.taskFee,
    stepPrice: spec.maxStepPrice,
    replicas: spec.replicas,
    maxReplicas: spec.maxReplicas,
    fee: terms.requesterFee,
  };
  const size = BigInt(spec.batchSize);
  const worstCase = worstCaseOf(min(spec.taskCount, size), spec.limits.steps, cost);
  const tiedUp = reservedBy(spec.taskCount, size, spec.limits, cost);
  const steps = measured?.meanSteps ?? spec.limits.steps;
  const each = spec.taskFee + ceilDiv(steps * spec.maxStepPrice, PRICED_STEPS);
  const once = each * spec.taskCount;
  // All slots that a batch begins with are paid; so is an audit's, at the highest price.
  const gross = once * BigInt(firstSlots(spec)) + ceilDiv(once * BigInt(auditRateOf(spec)), MILLION);
  const fees = ceilDiv(gross * BigInt(terms.requesterFee), MILLION);
  const expected = gross + fees;
  const atOnce = spec.resolver === NOBODY ? BATCHES_AT_ONCE.votes : BATCHES_AT_ONCE.proofs;
  const several = min(tiedUp, atOnce * worstCase);
  // An account that cannot reserve that much runs fewer batches at once.
  const wished = max(expected + expected / 5n + worstCase, funds === undefined || several <= funds ? several : 0n);
  // While the trial runs, only the step limit bounds the cost.
  const suggestedBudget = measured?.trial === undefined ? min(tiedUp, max(wished, little(expected, funds))) : tiedUp;
  return { worstCase, tiedUp, expected, fees, suggestedBudget };
}

/** Wei that a job of an expected cost may tie up without that being much. */
export function little(expected: bigint, funds: bigint | undefined): bigint {
  const most = max(LITTLE, TIMES_EXPECTED * expected);
  return funds === undefined ? most : min(most, funds / FUNDS_PARTS);
}
