import { abortable } from "../abort.ts";
import type { Client } from "../client/client.ts";
import { coinsPerConOf, referencePriceOf } from "../protocol/network-prices.ts";
import { CON } from "../protocol/units.ts";
import { getWordGas } from "../transactions/word-gas.ts";
import { getMedian } from "./median.ts";
import type { EstimateOptions } from "./options.ts";
import { choosesTaskFee, type Quote } from "./prices.ts";

/** What a batch takes from its claim to its payment: new words of storage, and gas beside them. */
const BATCH = { words: 2n, gas: 197_000n } as const;

/**
 * What work costs on the client's network. Nothing is asked that the options leave no room for.
 *
 * @param now Unix seconds of the newest block.
 * @throws ConunError `ARGUMENT_INVALID` for a parameter of the network that is no amount.
 */
export async function getQuote(client: Client, options: EstimateOptions, now: number): Promise<Quote> {
  const { price, signal } = options;
  const reference = referencePriceOf(client.money);
  const [stepPrice, batchGas] = await Promise.all([
    price?.stepPrice === undefined ? getMedian(client, reference, now, signal) : reference,
    choosesTaskFee(options) ? abortable(getBatchGas(client), signal) : 0n,
  ]);
  return { stepPrice, source: stepPrice === reference ? "reference" : "median", batchGas };
}

async function getBatchGas(client: Client): Promise<bigint> {
  const coinsPerCon = coinsPerConOf(client.chainId, client.money);
  if (coinsPerCon === undefined) return 0n;
  const [{ gasPrice }, wordGas] = await Promise.all([client.provider.getFeeData(), getWordGas(client)]);
  if (gasPrice === null || gasPrice === 0n) return 0n;
  // The next power of two: room for the price to rise, and it seldom changes between an estimate and its job.
  const rounded = 1n << BigInt(gasPrice.toString(2).length);
  return ((BATCH.gas + BATCH.words * wordGas) * rounded * CON) / coinsPerCon;
}
