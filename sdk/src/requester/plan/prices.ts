import { failure } from "../../errors/failure.ts";
import { ceilDiv, MILLION, PRICED_STEPS } from "../../protocol/amounts.ts";
import { keeperExtension } from "../../protocol/keeper.ts";
import { REFERENCE_PRICE } from "../../protocol/network-prices.ts";
import { ZERO_HASH } from "../../protocol/primitives.ts";
import { batchCount, batchRange } from "../../protocol/spec.ts";
import { ORDINARY_STEPS, priceAtSpeed } from "../../protocol/speeds.ts";
import {
  BOND_RISK,
  GAS_RESERVE,
  type GasShape,
  type GasTariff,
  gasInCon,
  haulGas,
  shareOf,
} from "../../protocol/worker-costs.ts";
import type { Measurement } from "../local/measure.ts";
import type { EstimateOptions } from "../options.ts";
import { type Prices, taskFeeAt } from "./default-prices.ts";

/** Gas is small where it is one in so many parts of the pay. */
const GAS_PARTS = 10n;
/** Share by which gas may rise after a posting, beside the reserve of workers, before they leave the job alone. */
const GAS_ROOM = 0.25;

const SOME_KEEPER = keeperExtension(`0x${"1".repeat(40)}`);

/** What of a job the gas that it pays for depends on. */
type Shape = Omit<GasShape, "extension">;

/** What work costs on a network now. */
export interface Quote {
  /** Wei for 10^9 steps of a program of ordinary speed. */
  readonly stepPrice: bigint;
  /** Steps per second of the job's program, where its price follows them. */
  readonly speed?: number | undefined;
  readonly source: "median" | "reference";
  /** Undefined where the chain's coin has no known worth. */
  readonly gas?: GasTariff | undefined;
}

const DEFAULT_QUOTE: Quote = { stepPrice: REFERENCE_PRICE, source: "reference" };

/** The lowest speed that the price of an early posting follows: its bonds are for the highest step limit. */
const LEAST_EARLY_SPEED = Number(ORDINARY_STEPS) / 2;

/**
 * Whether the default step price follows a measurement. Two commands with one key must plan the same job, and a research
 * project has agreed to a price per step.
 */
export const followsMeasurement = ({ price = {}, key, project = ZERO_HASH }: EstimateOptions): boolean =>
  price.stepPrice === undefined && price.stepsPerSecond === undefined && key === undefined && project === ZERO_HASH;

/** A smaller excess over the assumed speed may come from a fast machine. */
const OVERPRICED = 4;

/** The warning for a job whose key makes its price assume a speed, if its program is far faster. */
export function describeOverpricing(options: EstimateOptions, measured: Measurement | undefined): string | undefined {
  if (options.key === undefined || !followsMeasurement({ ...options, key: undefined })) return undefined;
  // Short tasks say little about speed, and a fault is billed at the step limit.
  if (measured === undefined || measured.meanSteps < ORDINARY_STEPS || measured.failures?.length) return undefined;
  const factor = Number(measured.meanSteps) / measured.seconds / Number(ORDINARY_STEPS);
  if (!Number.isFinite(factor) || factor < OVERPRICED) return undefined;
  const times = `about ${Math.round(factor)} times`;
  const remedy = "give the step price that an estimate without a key shows";
  return `the program ran ${times} as fast as the price assumes, so an hour of it costs ${times} the network's price; ${remedy}`;
}

/** The network's quote for one job's program. Throws `ARGUMENT_INVALID` for a speed that is none. */
export function quoteFor(options: EstimateOptions, measured: Measurement | undefined, quote = DEFAULT_QUOTE): Quote {
  const { stepsPerSecond: named } = options.price ?? {};
  if (named !== undefined && !(named > 0 && Number.isFinite(named))) {
    throw failure("ARGUMENT_INVALID", `price.stepsPerSecond: ${named} is not a number above 0.`);
  }
  if (!followsMeasurement(options) || measured?.speed === undefined) return { ...quote, speed: named };
  const isAtHighestLimit = measured.trial !== undefined && measured.segments === undefined;
  return { ...quote, speed: Math.max(measured.speed, isAtHighestLimit ? LEAST_EARLY_SPEED : 0) };
}

const stepPriceOf = ({ stepPrice, speed }: Quote): bigint =>
  speed === undefined ? stepPrice : priceAtSpeed(stepPrice, speed);

/** What a job pays for computing: what its requester names, else the network's price. A research project pays no task fee. */
export function planPrices({ price = {}, project = ZERO_HASH }: EstimateOptions, quote = DEFAULT_QUOTE): Prices {
  return {
    taskFee: price.taskFee ?? (project === ZERO_HASH ? taskFeeAt(quote.stepPrice) : 0n),
    stepPrice: price.stepPrice ?? stepPriceOf(quote),
  };
}

/** Wei of CON that a job pays for the gas of a batch: enough for a worker that takes it alone, in the dearest way. */
function batchGasOf(shape: Shape, tariff: GasTariff): bigint {
  // With a keeper, whichever: an estimate does not know yet whether the job will have one.
  const units = haulGas({ ...shape, extension: SOME_KEEPER }, { batches: 1, claimsFirst: true }, tariff.wordGas);
  const wished = tariff.gasPrice + shareOf(tariff.gasPrice, GAS_RESERVE + GAS_ROOM);
  // Two binary digits: then the price seldom changes between an estimate and its job.
  const step = 1n << BigInt(Math.max(0, wished.toString(2).length - 2));
  return gasInCon(units, { ...tariff, gasPrice: ceilDiv(wished, step) * step });
}

/** Steps of a batch beside whose pay its gas is small; none where gas has no known worth. */
export const stepsWorthGas = (shape: Shape, quote = DEFAULT_QUOTE): bigint =>
  quote.gas === undefined ? 0n : (GAS_PARTS * batchGasOf(shape, quote.gas) * PRICED_STEPS) / stepPriceOf(quote);

/**
 * {@link planPrices}, with what a batch costs its worker in the fees of its tasks, however few steps these turn out to take.
 * A bond grows with the pay, and so does the reward for refuting a result. A fee that was named stays, and a research
 * project pays none.
 *
 * @param bondAt The bond of the job at some prices, in wei.
 * @param providerFee Protocol fee off the worker's pay, parts of a million.
 */
export function planBatchPrices(
  options: EstimateOptions,
  shape: Shape,
  bondAt: (prices: Prices) => bigint,
  providerFee: number,
  quote = DEFAULT_QUOTE,
): Prices {
  const prices = planPrices(options, quote);
  const { price, project = ZERO_HASH } = options;
  if (quote.gas === undefined || price?.taskFee !== undefined || project !== ZERO_HASH) return prices;
  const { count: full } = batchRange(shape, 0n);
  const { count: last } = batchRange(shape, batchCount(shape) - 1n);
  // A last batch that is less than half full is paid for by any other one of the same worker.
  const tasks = BigInt(Math.max(last, Math.ceil(full / 2)));
  const covering = (cost: bigint): Prices => ({
    ...prices,
    taskFee: prices.taskFee + ceilDiv(cost * MILLION, tasks * (MILLION - BigInt(providerFee))),
  });
  const gas = batchGasOf(shape, quote.gas);
  // Twice, for the bond grows a little with what is added.
  return covering(gas + 2n * shareOf(bondAt(covering(gas)), BOND_RISK));
}
