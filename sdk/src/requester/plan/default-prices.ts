// Apart from prices.ts, which the main entry would otherwise load.
import { PRICED_STEPS } from "../../protocol/amounts.ts";
import { REFERENCE_PRICE } from "../../protocol/network-prices.ts";
import { ORDINARY_STEPS } from "../../protocol/speeds.ts";

/** Starting a task and keeping its result take a worker about 2 ms: the fee for a task pays for that time as for steps. */
const TASK_STEPS = ORDINARY_STEPS / 500n;

/** What a job pays, in wei. */
export interface Prices {
  /** For each task, whatever its steps. */
  readonly taskFee: bigint;
  /** For 10^9 steps. */
  readonly stepPrice: bigint;
}

export const taskFeeAt = (stepPrice: bigint): bigint => (stepPrice * TASK_STEPS) / PRICED_STEPS;

/** Prices where the requester names none, and the network has neither a median nor a reference price of its own. */
export const DEFAULT_PRICES: Prices = { taskFee: taskFeeAt(REFERENCE_PRICE), stepPrice: REFERENCE_PRICE };
