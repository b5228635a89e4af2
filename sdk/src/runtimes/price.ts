import { pricePerHour } from "../protocol/speeds.ts";
import { PRICED_STEPS } from "../protocol/units.ts";
import type { Resources } from "./runtime.ts";

/** A GPU costs as much as this many threads, about the ratio of rented machines. */
export const GPU_THREADS = 25;
/** The last four digits of a step price can encode a speed: `priceAtSpeed`. */
const ROUNDED_TO = 10_000n;

/** Wei that one hour of a task costs, if its steps count time. */
export const timedHourPrice = (stepPrice: bigint, stepsPerSecond: number): bigint =>
  (stepPrice * BigInt(3_600 * stepsPerSecond)) / PRICED_STEPS;

/**
 * Wei for 10^9 steps of a program whose steps count time.
 *
 * @param ordinaryPrice Wei for 10^9 steps of an ordinary WebAssembly program, which sets the price of a thread-hour.
 */
export function timedStepPrice(ordinaryPrice: bigint, { threads, gpus }: Resources, stepsPerSecond: number): bigint {
  const perHour = pricePerHour(ordinaryPrice) * BigInt(threads + GPU_THREADS * gpus);
  const exact = (perHour * PRICED_STEPS) / BigInt(3_600 * stepsPerSecond);
  return ((exact + ROUNDED_TO - 1n) / ROUNDED_TO) * ROUNDED_TO;
}
