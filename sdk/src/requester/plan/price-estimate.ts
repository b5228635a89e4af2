import type { Client } from "../../client/client.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Rates, ratesOf, worthIn } from "../../protocol/rates.ts";
import { firstSlots } from "../../protocol/slots.ts";
import { pricePerHour } from "../../protocol/speeds.ts";
import { timedHourPrice } from "../../runtimes/price.ts";
import type { EstimateOptions } from "../options.ts";
import { planPrices, type Quote } from "./prices.ts";

/** A job's price as people compare it. */
export interface PriceEstimate {
  /** Where the price of steps is from: the options, the network's median, or its reference price. */
  readonly source: "named" | Quote["source"];
  /** Wei that an hour of an ordinary thread is paid, without protocol fees and gas. For a container, an hour of a task. */
  readonly perHour: bigint;
  /** Wei of the expected cost that pay for workers' gas, and for the risk of their bonds. */
  readonly workersGas: bigint;
  readonly rates: Rates;
  /** The expected cost of the job and the price of an hour, in each currency of the rates. */
  readonly worth: Readonly<Record<string, { readonly job: number; readonly hour: number }>>;
}

interface PlannedJob {
  readonly spec: JobSpec;
  readonly expected: bigint;
  readonly quote: Quote;
  /** Set if steps count time. */
  readonly stepsPerSecond?: number | undefined;
}

/** See {@link PriceEstimate.workersGas}. */
export const workersGasOf = (options: EstimateOptions, spec: JobSpec, quote: Quote | undefined): bigint =>
  (spec.taskFee - planPrices(options, quote).taskFee) * spec.taskCount * BigInt(firstSlots(spec));

/** The price of a planned job. */
export function estimatePrice(
  { chainId, money }: Pick<Client, "chainId" | "money">,
  options: EstimateOptions,
  { spec, expected, quote, stepsPerSecond }: PlannedJob,
): PriceEstimate {
  const rates = ratesOf(chainId, money);
  const perHour =
    stepsPerSecond === undefined ? pricePerHour(spec.maxStepPrice) : timedHourPrice(spec.maxStepPrice, stepsPerSecond);
  const worth = (currency: string) => ({
    job: worthIn(expected, rates, currency),
    hour: worthIn(perHour, rates, currency),
  });
  return {
    source: options.price?.stepPrice === undefined ? quote.source : "named",
    perHour,
    workersGas: workersGasOf(options, spec, quote),
    rates,
    worth: Object.fromEntries(Object.keys(rates.perCon).map((currency) => [currency, worth(currency)])),
  };
}
