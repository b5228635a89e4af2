/** Logs without `eth_getLogs`, for when no RPC address tells them: block by block, from headers and receipts. */
import { getAddress, JsonRpcApiProvider, type Provider, toQuantity } from "ethers";
import { mapAtOnce } from "../../concurrent.ts";
import { answered } from "../../errors/revert.ts";
import type { Client } from "../client.ts";
import { type BlockHead, lacksBlock, requireBlock } from "../head.ts";
import { mayHold } from "./bloom.ts";
import { type ChainLog, fitting, type LogQuery } from "./source.ts";

const READS_AT_ONCE = 8;
/** Blocks and logs that are kept, all together: those who follow the chain ask for the newest ones again and again. */
const KEPT = 100_000;

/** A log as a node sends it. */
type SentLog = Record<"address" | "data" | "blockHash" | "transactionHash" | "logIndex", string> &
  Pick<ChainLog, "topics">;

interface Block {
  readonly head: BlockHead;
  logs?: readonly ChainLog[];
}

const kept = new WeakMap<Provider, { readonly blocks: Map<number, Block>; logs: number }>();

/** All logs of a block. Throws what the provider does, and `CHAIN_UNAVAILABLE` where the node has not got them. */
export async function receiptLogs({ provider }: Client, { number, hash, timestamp }: BlockHead): Promise<ChainLog[]> {
  const receipts: readonly { readonly blockHash: string; readonly logs: readonly SentLog[] }[] | null =
    provider instanceof JsonRpcApiProvider ? await provider.send("eth_getBlockReceipts", [toQuantity(number)]) : null;
  if (receipts?.[0]?.blockHash !== hash) throw lacksBlock(number);
  return receipts
    .flatMap(({ logs }) => logs)
    .map(({ address, topics, data, transactionHash, logIndex }) => ({
      ...{ address: getAddress(address), topics, data, transactionHash, index: Number(logIndex) },
      ...{ blockNumber: number, blockHash: hash, time: timestamp },
    }));
}

/** What a node should give for these queries. @throws ConunError `CHAIN_UNAVAILABLE`, `CHAIN_REFUSED`. */
export async function logsFromReceipts(
  client: Client,
  queries: readonly LogQuery[],
  from: number,
  to: number,
  signal?: AbortSignal,
): Promise<ChainLog[]> {
  let store = kept.get(client.provider);
  if (store === undefined || store.blocks.size + store.logs > KEPT) store = { blocks: new Map(), logs: 0 };
  kept.set(client.provider, store);
  const { blocks } = store;
  const fetch = async (number: number): Promise<Block> => {
    const head = await requireBlock(client, number, signal);
    if (blocks.get(number)?.head.hash !== head.hash) blocks.set(number, { head });
    return blocks.get(number) as Block;
  };
  const numbers = Array.from({ length: to - from + 1 }, (_, i) => to - i);
  const missing = numbers.filter((number) => number === to || !blocks.has(number));
  await mapAtOnce(READS_AT_ONCE, missing, fetch);
  // What was kept counts as far as the blocks above name it.
  const chain: Block[] = [];
  for (const number of numbers) {
    const block = blocks.get(number) as Block;
    const isParent = number === to || block.head.hash === chain.at(-1)?.head.parentHash;
    chain.push(isParent ? block : await fetch(number));
  }
  const wanted = chain.filter(({ head }) => mayHold(head.bloom, queries));
  const found = await mapAtOnce(READS_AT_ONCE, wanted, async (block) => {
    if (block.logs === undefined) {
      block.logs = await answered(receiptLogs(client, block.head), `Reading block ${block.head.number}`, signal);
      store.logs += block.logs.length;
    }
    return fitting(queries, block.logs);
  });
  return found.flat();
}
