import type { PastPrices, Provenance } from "@conun/sdk/internal";
import { roughAmount } from "./amounts.ts";

/** Where an answer about the past is from, for people. */
export function describeSource({ source, block, lag, fallback }: Provenance): string {
  if (source === "chain")
    return `the chain's events up to block ${block}.${fallback === undefined ? "" : ` ${fallback}`}`;
  const behind = lag.blocks === 0 ? "" : `, ${lag.blocks} blocks (${lag.seconds} s) behind the chain`;
  return `the subgraph, at block ${block}${behind}.`;
}

/** An answer for programs: all but its cursor, which is for the next question. */
export function withoutCursor<T extends Provenance>({ cursor: _, ...answer }: T): Omit<T, "cursor"> {
  return answer;
}

/** What batches were paid for, for people. */
export function describePrices({ hours, batches, percentiles }: PastPrices): string {
  if (percentiles === undefined) return `no batch got a result in the last ${hours} hours`;
  const { p50, ...others } = percentiles;
  const median = `${roughAmount(p50)} CON for 10^9 steps is the median of ${batches} batches in ${hours} hours`;
  const rest = Object.entries(others).map(([percent, price]) => `${percent.slice(1)} %: ${roughAmount(price)}`);
  return `${median} (${rest.join(", ")})`;
}

/** A step price, in wei for 10^9 steps, among those that were paid. */
export function describeStanding(price: bigint, { percentiles }: PastPrices): string {
  const own = `${roughAmount(price)} CON for 10^9 steps`;
  if (percentiles === undefined) return own;
  const reached = Object.entries(percentiles).findLast(([, paid]) => paid <= price);
  if (reached === undefined) return `${own}: more than 90 % of batches were paid better`;
  return `${own}: ${reached[0].slice(1)} % of batches or more were paid this or less`;
}
