/** Batches that a budget does not hold wait until others are final, which takes days on a public chain. */
import { ceilDiv } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { Measurement } from "../local/measure.ts";
import type { CostEstimate } from "./cost.ts";
import { expectedWindow } from "./judge.ts";
import type { ChainView } from "./plan.ts";

const DAY = 86_400;
const MOST_ADDED_DAYS = 30;

export const hasSlowFinality = ({ parameters }: ChainView): boolean => parameters.minWindow >= 3_600;

/** Seconds of windows that pass before the last batch that the budget pays for can start. */
export function budgetWait(spec: JobSpec, cost: CostEstimate, measured: Measurement | undefined): number {
  if (spec.budget >= cost.tiedUp) return 0;
  const batches = batchCount(spec);
  const each = ceilDiv(cost.expected, batches);
  let rounds = 0;
  for (let started = 0n; started < batches; rounds++) {
    const held = (spec.budget - started * each) / cost.worstCase;
    if (held <= 0n) break;
    started += held;
  }
  return Math.max(0, rounds - 1) * expectedWindow({ spec, measured });
}

/** A default posting deadline with room for twice that wait: the batches are also computed and settled. */
export function deadlineAfter(wait: number, { postingDeadline }: JobSpec, { now, parameters }: ChainView): number {
  const days = Math.min(MOST_ADDED_DAYS, Math.ceil((2 * wait) / DAY));
  return Math.min(postingDeadline + days * DAY, now + parameters.maxPosting);
}
