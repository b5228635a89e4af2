import { abortable } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { coinsPerConOf, referencePriceOf } from "../../protocol/network-prices.ts";
import type { GasTariff } from "../../protocol/worker-costs.ts";
import { getGasTariff } from "../../transactions/gas-tariff.ts";
import type { EstimateOptions } from "../options.ts";
import { getMedian } from "./median.ts";
import type { Quote } from "./prices.ts";

/** Seconds for which a price of gas is kept unless it rises by a tenth: the budget that was shown holds the job that is posted. */
const KEPT = 120;
const quoted = new WeakMap<Client, { readonly at: number; readonly tariff: GasTariff }>();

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
    price?.taskFee === undefined ? abortable(getTariff(client, now), signal) : undefined,
  ]);
  return { stepPrice, source: stepPrice === reference ? "reference" : "median", gas };
}

async function getTariff(client: Client, now: number): Promise<GasTariff | undefined> {
  const coinsPerCon = coinsPerConOf(client.chainId, client.money);
  if (coinsPerCon === undefined) return undefined;
  const tariff = await getGasTariff(client, coinsPerCon);
  const kept = quoted.get(client);
  const isNear = (then: bigint) => tariff.gasPrice <= then + then / 10n;
  if (kept !== undefined && Math.abs(now - kept.at) < KEPT && isNear(kept.tariff.gasPrice)) return kept.tariff;
  quoted.set(client, { at: now, tariff });
  return tariff;
}
