import type { Client } from "../../client/client.ts";
import { ConunError } from "../../errors/error.ts";
import type { Deal } from "../../history/subgraph/deals.ts";
import { max, min } from "../../protocol/amounts.ts";
import { ordinaryPrice, pricePerHour } from "../../protocol/speeds.ts";

/** Seconds of the past that a median is of. */
const WEEK = 7 * 86_400;
/** Seconds for which a median is kept: the price that was shown is the one that is posted. */
const KEPT = 600;
/** Hours of a thread that the reference price counts for in the median, as if they had been bought at it. */
const REFERENCE_HOURS = 10_000n;
/** A median is followed to so many times the reference price, and down to such a part of it. */
const FARTHEST = 2n;

/**
 * The price at which half of the money was spent, for a program of ordinary speed: jobs are compared by the hour. Batches,
 * steps and accounts cost nothing to one who deals with itself, but
 * money costs fees: to set the price it has to outspend all others and the reference, and moves it by {@link FARTHEST} at most.
 */
export function medianPrice(deals: readonly Deal[], reference: bigint): bigint {
  const hourly = deals.map((deal) => ({ ...deal, stepPrice: ordinaryPrice(deal.stepPrice) }));
  const all = [...hourly, { stepPrice: reference, spent: REFERENCE_HOURS * pricePerHour(reference) }];
  all.sort((a, b) => Number(a.stepPrice - b.stepPrice));
  const total = all.reduce((sum, { spent }) => sum + spent, 0n);
  let below = 0n;
  for (const { stepPrice, spent } of all) {
    below += spent;
    if (2n * below >= total) return min(max(stepPrice, reference / FARTHEST), reference * FARTHEST);
  }
  return reference;
}

const known = new WeakMap<Client, { readonly at: number; readonly stepPrice: bigint }>();

/**
 * {@link medianPrice} of the last week; the reference where no subgraph tells it, for a week of the chain's events would take
 * minutes before each job.
 *
 * @param now Unix seconds of the newest block.
 */
export async function getMedian(client: Client, reference: bigint, now: number, signal?: AbortSignal): Promise<bigint> {
  if (client.subgraph === undefined) return reference;
  const kept = known.get(client);
  if (kept !== undefined && Math.abs(now - kept.at) < KEPT) return kept.stepPrice;
  const { deals } = await import("../../history/answers.ts");
  const found = await deals(client, now - WEEK, signal).catch((error: unknown) => {
    if (error instanceof ConunError && error.code === "SUBGRAPH_UNUSABLE") return [];
    throw error;
  });
  const stepPrice = medianPrice(found, reference);
  known.set(client, { at: now, stepPrice });
  return stepPrice;
}
