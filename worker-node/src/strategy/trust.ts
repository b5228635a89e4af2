import { randomInt } from "node:crypto";
import { batchRange, type JobSpec } from "@conun/sdk";
import { isProvable } from "@conun/sdk/protocol";
import { batchPay } from "./watch.ts";

// How far a worker trusts whoever computes for it. The rule speaks of phones; seats of a fleet go by the same.

/** Even of the most trusted phone so much is computed again: whoever changes is found. */
export const LEAST_CHECKED = 0.05;

/**
 * The share of a phone's answers that the worker computes again before it puts its stake behind them.
 *
 * A lie is found with that chance `c`; then the phone is dropped, and the worker has lost nothing. Otherwise it may cost
 * the `stake`, and the phone can lie once more. With `c = stake / (stake + credit)` a phone that lies as often as it can
 * costs `(1 - c) * (stake + credit) = credit` on average, however it goes about it: never more than it had brought by
 * answers that were known to be right, and what the worker's owner puts up. The chance that a lie slips into a commitment
 * is `credit / (stake + credit)`: none where there is no credit, and 95 % at most.
 *
 * @param stake Wei that a wrong answer can cost the worker.
 * @param credit Wei that were paid for answers of this phone that the worker had computed as well. The owner may add to it
 *   for all phones, until one of them lies: whoever comes back under another name begins with nothing.
 */
export function checkedShare(stake: bigint, credit: bigint): number {
  if (credit <= 0n) return 1;
  return Math.max(LEAST_CHECKED, Number(stake) / (Number(stake) + Number(credit)));
}

const DRAW = 2 ** 32;

/** A number from 0 to 1 that nobody can foresee. */
export function draw(): number {
  return randomInt(DRAW) / DRAW;
}

/** Wei that a wrong answer can cost: by proofs the whole bond, by votes the price of the batch; and its pay. */
export function stakeOf(spec: JobSpec): bigint {
  const most = batchPay(
    spec,
    { batch: 0n, stepPrice: spec.maxStepPrice },
    spec.limits.steps * BigInt(batchRange(spec, 0n).count),
  );
  return (isProvable(spec) ? spec.bond : most) + most;
}
