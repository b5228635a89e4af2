import type { Sale } from "@conun/sdk/economy";
import { toNumber } from "../format.ts";

/** A price, and for which part of what somebody spends it counts. */
export interface Bracket {
  readonly price: bigint;
  /** Dollars; `until` is undefined for the last one. */
  readonly from: bigint;
  readonly until: bigint | undefined;
}

export const bracketsOf = (prices: Sale["prices"]): readonly Bracket[] =>
  prices.map(({ from, price }, at) => ({ price, from, until: prices[at + 1]?.from }));

/** Which part of a bracket a sum fills, from 0 to 1. The last one has no end: it is never full. */
export function filledOf({ from, until }: Bracket, usd: bigint): number {
  if (usd <= from) return 0;
  const [first, sum] = [toNumber(from), toNumber(usd)];
  return until === undefined ? 1 - first / sum : Math.min(1, (sum - first) / (toNumber(until) - first));
}

/** Which part of a span is over, from 0 to 1. */
export const passed = (from: number, until: number, now: number): number =>
  Math.min(1, Math.max(0, (now - from) / Math.max(1, until - from)));

/** A part of a whole, for drawing. */
export const partOf = (amount: bigint, whole: bigint): number =>
  whole === 0n ? 0 : Math.min(1, toNumber(amount) / toNumber(whole));
