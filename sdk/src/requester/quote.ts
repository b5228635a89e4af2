import { abortable } from "../abort.ts";
import type { Client } from "../client/client.ts";
import { coinsPerConOf, referencePriceOf } from "../protocol/network-prices.ts";
import type { GasTariff } from "../protocol/worker-costs.ts";
import { getGasTariff } from "../transactions/gas-tariff.ts";
import { getMedian } from "./median.ts";
import type { EstimateOptions } from "./options.ts";
import type { Quote } from "./prices.ts";

/**
 * What work costs on the client's network. Nothing is asked that the options leave no room for.
 *
 * @param now Unix seconds of the newest block.
 * @throws ConunError `ARGUMENT_INVALID` for a parameter of the network that is no amount.
 */
export async function getQuote(client: Client, options: EstimateOptions, now: number): Promise<Quote> {
  const { price, signal } = options;
  const reference = referencePriceOf(client.money);
  const [stepPrice, gas] = await Promise.all([
    price?.stepPrice === undefined ? getMedian(client, reference, now, signal) : reference,
    price?.taskFee === undefined ? abortable(getTariff(client), signal) : undefined,
  ]);
  return { stepPrice, source: stepPrice === reference ? "reference" : "median", gas };
}

async function getTariff(client: Client): Promise<GasTariff | undefined> {
  const coinsPerCon = coinsPerConOf(client.chainId, client.money);
  return coinsPerCon === undefined ? undefined : getGasTariff(client, coinsPerCon);
}
