import type { Client } from "@conun/sdk";
import PQueue from "p-queue";

/** Questions to the chain at a time. */
const AT_ONCE = 8;
/** Blocks whose time is asked for: about as many as a week has hours. */
const MOST_BLOCKS = 170;
/** Transactions whose fee is asked for. */
const MOST_FEES = 40;

/** Some of many, at even distances, the first and the last among them. */
function evenly<T>(all: readonly T[], most: number): readonly T[] {
  if (all.length <= most) return all;
  return Array.from({ length: most }, (_, i) => all[Math.round((i * (all.length - 1)) / (most - 1))] as T);
}

/** Unix seconds of blocks. Of many only some are asked for: the others came evenly between them, as far as is known. */
export async function timesOf(
  client: Client,
  blocks: Iterable<number>,
  signal: AbortSignal,
): Promise<(block: number) => number> {
  const sorted = [...new Set(blocks)].sort((a, b) => a - b);
  const asked = evenly(sorted, MOST_BLOCKS);
  const times = await each(asked, signal, async (block) => (await client.provider.getBlock(block))?.timestamp ?? 0);
  return (block) => {
    const after = asked.findIndex((one) => one >= block);
    const [to = 0, end = 0] = [asked[after], times[after]];
    const [from = to, start = end] = [asked[after - 1], times[after - 1]];
    return block === to || to === from ? end : start + ((end - start) * (block - from)) / (to - from);
  };
}

/** What transactions cost in all, in wei of the chain's own coin. Of many only some are asked for. */
export async function feesOf(client: Client, hashes: Iterable<string>, signal: AbortSignal): Promise<bigint> {
  const all = [...new Set(hashes)];
  const asked = evenly(all, MOST_FEES);
  const receipts = await each(asked, signal, (hash) => client.provider.getTransactionReceipt(hash));
  const found = receipts.flatMap((receipt) => (receipt === null ? [] : [receipt.fee]));
  if (found.length === 0) return 0n;
  return (found.reduce((sum, fee) => sum + fee, 0n) * BigInt(all.length)) / BigInt(found.length);
}

/** Asks about each, some at a time; the answers are in the order of the questions. */
export async function each<T, R>(
  items: readonly T[],
  signal: AbortSignal,
  ask: (item: T) => Promise<R>,
): Promise<readonly R[]> {
  const queue = new PQueue({ concurrency: AT_ONCE });
  return queue.addAll(
    items.map((item) => () => {
      signal.throwIfAborted();
      return ask(item);
    }),
  );
}
