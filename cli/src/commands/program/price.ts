import { DEFAULT_PRICES, PRICED_STEPS } from "@conun/sdk";

/** Wei that a worker gets for a task of so many steps, where the requester names no price. */
export const usualPrice = (steps: bigint): bigint =>
  DEFAULT_PRICES.taskFee + (DEFAULT_PRICES.stepPrice * steps) / PRICED_STEPS;
