import { failure } from "../errors/failure.ts";
import type { NetworkMoney } from "./rates.ts";
import { CON } from "./units.ts";

/** Wei for 10^9 steps where a network names no reference price: 0.01 USD for an hour of a thread, at 0.03 USD a CON. */
export const REFERENCE_PRICE = 30_000_000_000_000n;
/** Coins for a CON on Ethereum and Base, where their definitions name none: 0.03 USD a CON, 3,000 USD a coin. */
const ASSUMED_COINS: Readonly<Record<number, number>> = { 1: 0.00001, 8453: 0.00001 };

/** Wei for 10^9 steps that a network's jobs pay while it has no median. Throws `ARGUMENT_INVALID`. */
export const referencePriceOf = (money: NetworkMoney | undefined): bigint =>
  weiOf(money?.referencePrice, "referencePrice") ?? REFERENCE_PRICE;

/** Wei of a chain's coin that a CON is worth; undefined where that is not known. Throws `ARGUMENT_INVALID`. */
export const coinsPerConOf = (chainId: number, money: NetworkMoney | undefined): bigint | undefined =>
  weiOf(money?.coinsPerCon ?? ASSUMED_COINS[chainId], "coinsPerCon");

function weiOf(amount: number | undefined, name: string): bigint | undefined {
  if (amount === undefined) return undefined;
  const wei = Number((amount * Number(CON)).toPrecision(12));
  if (Number.isFinite(wei) && wei >= 1) return BigInt(Math.round(wei));
  throw failure("ARGUMENT_INVALID", `${name}: ${amount} is not an amount above 0.`, {
    hint: "Correct it in the network's definition, networks.json.",
  });
}
