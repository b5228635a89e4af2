import type { JobSpec } from "../../../protocol/market.ts";
import type { Client } from "../../client.ts";
import { type ReadOptions, readContract } from "../../read.ts";

/** Batches that one call of {@link scanBatches} covers. */
export const SCAN_BATCHES = 256;

/** What {@link scanBatches} gives: numbers of batches. Owners, stake, lotteries and the budget are not considered. */
export interface BatchScan {
  /** Never claimed. */
  readonly untouched: readonly bigint[];
  /** Claimed before, with a slot that is vacant, past its deadline or drawn for an audit. */
  readonly claimable: readonly bigint[];
  /** With a claim that a backup may take over. */
  readonly overdue: readonly bigint[];
}

/**
 * Finds work among 256 batches of a job without reading their events. Needs a market of version 2.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { untouched } = await scanBatches(client, { spec, from: 0n });
 */
export async function scanBatches(
  client: Client,
  { spec, from, ...options }: ReadOptions & { readonly spec: JobSpec; readonly from: bigint },
): Promise<BatchScan> {
  const { untouched, claimable, overdue } = await readContract(client, "market", "scanBatches", [spec, from], options);
  const page = Array.from({ length: SCAN_BATCHES }, (_, i) => from + BigInt(i));
  const listed = (bits: bigint): bigint[] => page.filter((batch) => (bits >> (batch - from)) & 1n);
  return { untouched: listed(untouched), claimable: listed(claimable), overdue: listed(overdue) };
}
