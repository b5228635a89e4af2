import { ceilDiv, MILLION, max, PRICED_STEPS } from "../protocol/amounts.ts";
import { REFERENCE_PRICE } from "../protocol/network-prices.ts";
import { ZERO_HASH } from "../protocol/primitives.ts";
import { ORDINARY_STEPS } from "../protocol/speeds.ts";
import type { EstimateOptions } from "./options.ts";

/** Starting a task and keeping its result take a worker about 2 ms: the fee for a task pays for that time as for steps. */
const TASK_STEPS = ORDINARY_STEPS / 500n;
/** Of its pay a worker bears gas up to one in so many parts. */
const GAS_PARTS = 10n;

/** What a job pays, in wei. */
export interface Prices {
  /** For each task, whatever its steps. */
  readonly taskFee: bigint;
  /** For 10^9 steps. */
  readonly stepPrice: bigint;
}

/** What work costs on a network now. */
export interface Quote {
  /** Wei for 10^9 steps. */
  readonly stepPrice: bigint;
  readonly source: "median" | "reference";
  /** Wei of CON that a batch costs its worker in gas; nothing where the chain's coin has no known worth. */
  readonly batchGas: bigint;
}

const taskFeeAt = (stepPrice: bigint): bigint => (stepPrice * TASK_STEPS) / PRICED_STEPS;

/** Prices where the requester names none, and the network has neither a median nor a reference price of its own. */
export const DEFAULT_PRICES: Prices = { taskFee: taskFeeAt(REFERENCE_PRICE), stepPrice: REFERENCE_PRICE };

const DEFAULT_QUOTE: Quote = { stepPrice: REFERENCE_PRICE, source: "reference", batchGas: 0n };

/** What a job pays for computing: what its requester names, else the network's price. A research project pays no task fee. */
export function planPrices({ price = {}, project = ZERO_HASH }: EstimateOptions, quote = DEFAULT_QUOTE): Prices {
  return {
    taskFee: price.taskFee ?? (project === ZERO_HASH ? taskFeeAt(quote.stepPrice) : 0n),
    stepPrice: price.stepPrice ?? quote.stepPrice,
  };
}

/** Steps of a batch from which on nothing is added for its gas. */
export const stepsWorthGas = ({ batchGas, stepPrice } = DEFAULT_QUOTE): bigint =>
  (GAS_PARTS * batchGas * PRICED_STEPS) / stepPrice;

/** Whether the plan chooses the fee for a task, and may add gas to it. */
export const choosesTaskFee = ({ price, project = ZERO_HASH }: EstimateOptions): boolean =>
  price?.taskFee === undefined && project === ZERO_HASH;

/**
 * {@link planPrices}, with the gas of a batch in the fees of its tasks as far as it would take more than a tenth of the pay:
 * no worker loses by a batch. A bond grows with the pay, and so does the reward for refuting a result.
 *
 * @param batch Its tasks, and the steps that each is expected to take: none if that is not known.
 * @param providerFee Protocol fee off the worker's pay, parts of a million.
 */
export function planBatchPrices(
  options: EstimateOptions,
  batch: { readonly tasks: bigint; readonly steps: bigint | undefined },
  providerFee: number,
  quote = DEFAULT_QUOTE,
): Prices {
  const prices = planPrices(options, quote);
  if (!choosesTaskFee(options)) return prices;
  const { tasks, steps = 0n } = batch;
  const pay = tasks * (prices.taskFee + (steps * prices.stepPrice) / PRICED_STEPS);
  const lacking = max(0n, quote.batchGas - pay / GAS_PARTS);
  return { ...prices, taskFee: prices.taskFee + ceilDiv(lacking * MILLION, tasks * (MILLION - BigInt(providerFee))) };
}
