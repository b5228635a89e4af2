import { JsonRpcApiProvider, type Provider, toQuantity } from "ethers";
import { abortable } from "../abort.ts";
import { failure } from "../errors/failure.ts";
import { answered, chainError } from "../errors/revert.ts";
import type { Hex } from "../protocol/primitives.ts";
import { SILENCE_HINTS } from "../rpc/answers.ts";
import { sawBlock, seenBlock } from "../rpc/newest.ts";
import { MAX_POLLS, pollUntilFound } from "../rpc/poll.ts";
import type { Client } from "./client.ts";

/** What of a block those need who follow the chain. */
export interface BlockHead {
  readonly number: number;
  readonly hash: Hex;
  readonly parentHash: Hex;
  /** Unix seconds. */
  readonly timestamp: number;
  /** What its header says of its logs; left out where that says nothing. */
  readonly bloom?: string;
}

/** A header as a node sends it. */
type Header = Record<"number" | "hash" | "parentHash" | "timestamp" | "gasUsed", string> & { logsBloom?: string };

/** Whether a header says that its block has logs. */
export const hasLogs = (bloom: string | undefined): bloom is string => /[1-9a-f]/i.test(bloom?.slice(2) ?? "");

/** The head of a block; undefined if there is none. Takes a third of the time of `getBlock`, which reads every field. */
async function blockHead(provider: Provider, block: number | "latest"): Promise<BlockHead | undefined> {
  const tag = block === "latest" ? block : toQuantity(block);
  const found =
    provider instanceof JsonRpcApiProvider
      ? ((await provider.send("eth_getBlockByNumber", [tag, false])) as Header | null)
      : await provider.getBlock(block);
  if (found?.hash == null) return undefined;
  const { number, hash, parentHash, timestamp } = found;
  const head = {
    number: Number(number),
    hash: hash as Hex,
    parentHash: parentHash as Hex,
    timestamp: Number(timestamp),
  };
  const bloom = "logsBloom" in found ? found.logsBloom : undefined;
  if (hasLogs(bloom) && bloom.length === 514) return { ...head, bloom };
  // Some chains leave it empty whatever their blocks log: only a block that used no gas has none for sure.
  return Number(found.gasUsed) === 0 ? { ...head, bloom: "0x0" } : head;
}

/** As {@link blockHead}. Throws `CHAIN_UNAVAILABLE`, and the signal's reason. */
export function blockAt(client: Client, block: number, signal?: AbortSignal): Promise<BlockHead | undefined> {
  return answered(blockHead(client.provider, block), `Reading block ${block}`, signal);
}

/** As {@link blockAt} for a block that has to be there: a node that lags is waited for a moment. */
export async function requireBlock(client: Client, block: number, signal?: AbortSignal): Promise<BlockHead> {
  const head = await pollUntilFound(() => blockAt(client, block, signal), client.pollingMs / MAX_POLLS, signal);
  if (head === undefined) throw lacksBlock(block);
  return head;
}

/** The error for a node that lags. */
export function lacksBlock(block: number): Error {
  const hint = SILENCE_HINTS.behind as string;
  return failure("CHAIN_UNAVAILABLE", `The node lacks block ${block}.`, { hint, details: { meaning: "behind" } });
}

interface Look {
  /** Milliseconds, from any start. */
  readonly at: number;
  readonly head: Promise<BlockHead>;
}

const looks = new WeakMap<Provider, Look>();
const lags = new WeakMap<Provider, number>();

/** Seconds by which the newest block's time was behind this machine's clock when it was last read. */
export const chainLag = ({ provider }: Client): number => lags.get(provider) ?? 0;

/**
 * The chain's newest block. Several who follow the chain over one connection can do with one look, unless a newer block
 * was seen meanwhile.
 *
 * @param maxAgeMs How long ago the look may have begun that answers this.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 */
export async function newestBlock({ provider }: Client, maxAgeMs: number, signal?: AbortSignal): Promise<BlockHead> {
  const at = performance.now();
  const last = looks.get(provider);
  if (last !== undefined && at - last.at < maxAgeMs) {
    const head = await abortable(last.head, signal);
    if (head.number >= seenBlock(provider)) return head;
  }
  const head = look(provider);
  looks.set(provider, { at, head });
  return abortable(head, signal);
}

async function look(provider: Provider): Promise<BlockHead> {
  const head = await blockHead(provider, "latest").catch((error) => {
    throw chainError(error, "Reading the newest block");
  });
  if (head === undefined) throw failure("CHAIN_UNAVAILABLE", "The node knows no newest block.");
  sawBlock(provider, head.number);
  lags.set(provider, Date.now() / 1000 - head.timestamp);
  return head;
}
