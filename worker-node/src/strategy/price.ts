import type { JobSpec } from "@conun/sdk";
import { PRICED_STEPS } from "@conun/sdk/protocol";

const MILLION = 1_000_000n;

/** The time in which the guardian lets nobody begin a batch. Unix seconds. */
export interface Stop {
  readonly from: number;
  readonly until: number;
}

/** Wei for 10^9 steps that a batch pays if it is first claimed at `now`. The ramp rests during a stop. */
export function stepPriceAt(spec: JobSpec, postedAt: number, now: number, stop?: Stop): bigint {
  const { minStepPrice, maxStepPrice, rampSeconds } = spec;
  const rested = stop === undefined ? 0 : Math.max(0, Math.min(now, stop.until) - Math.max(postedAt, stop.from));
  const elapsed = Math.max(0, now - postedAt - rested);
  if (elapsed >= rampSeconds) return maxStepPrice;
  return minStepPrice + ((maxStepPrice - minStepPrice) * BigInt(elapsed)) / BigInt(rampSeconds);
}

/** Wei that a task of `steps` steps brings its worker, rounded down, protocol fee taken off. */
export function taskPay(spec: JobSpec, stepPrice: bigint, steps: bigint, providerFee: number): bigint {
  const gross = spec.taskFee + (stepPrice * steps) / PRICED_STEPS;
  return gross - (gross * BigInt(providerFee)) / MILLION;
}
