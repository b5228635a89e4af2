import type { Hex } from "@conun/sdk";
import { accessHeaders } from "@conun/sdk/internal";
import { SLACK } from "../core/clock.ts";
import { type Network, network } from "./network.ts";
import { chainTime, forgetClock, sawBlock } from "./now.ts";

interface Block {
  readonly number: number;
  readonly hash: Hex;
  readonly timestamp: number;
}

const TIMEOUT_MS = 5_000;
/** Milliseconds that the first two endpoints have before all are asked: a network may have dozens of members. */
const SLOW_MS = 500;
/** Milliseconds between two times that the clock is set. */
const CLOCK_MS = 60_000;
/** While the newest block is old it is asked for again, so often and so soon: a chain that moves shows that the clock is off. */
const AGAIN = { times: 10, ms: 1_500 } as const;

const endpoints = (): readonly string[] => network().rpc.filter((url) => url.startsWith("http"));

async function blockFrom(url: string, block: number | "latest"): Promise<Block> {
  const params = [block === "latest" ? block : `0x${block.toString(16)}`, false];
  const response = await fetch(url, {
    method: "POST",
    headers: { "content-type": "application/json", ...accessHeaders(url) },
    body: JSON.stringify({ jsonrpc: "2.0", id: 1, method: "eth_getBlockByNumber", params }),
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const { number, hash, timestamp } = ((await response.json()) as { result: Record<keyof Block, Hex> }).result;
  return { number: Number(number), hash, timestamp: Number(timestamp) };
}

/** A block, by the endpoint that has it first; without the SDK, which a page with a subgraph never loads. */
export function blockAt(block: number | "latest"): Promise<Block> {
  let found: Block | undefined;
  return Promise.any(
    endpoints().map(async (url, index) => {
      if (index > 1) await new Promise((go) => setTimeout(go, SLOW_MS));
      found ??= await blockFrom(url, block);
      return found;
    }),
  );
}

let look: { readonly of: Network; readonly at: number; readonly head: Promise<Block> } | undefined;
let doubts = 0;

/**
 * The chain's newest block, by which the clock is set.
 *
 * @param maxAgeMs How long ago the look may have begun that answers this.
 */
export function newestBlock(maxAgeMs: number): Promise<Block> {
  const [of, at] = [network(), performance.now()];
  if (look?.of === of && at - look.at < maxAgeMs) return look.head;
  if (look?.of !== of) {
    forgetClock();
    doubts = 0;
  }
  look = { of, at, head: blockAt("latest") };
  look.head.then(
    ({ timestamp }) => {
      if (network() !== of) return;
      sawBlock(timestamp, true);
      if (chainTime() - timestamp <= SLACK) doubts = 0;
      else if (doubts++ < AGAIN.times) setTimeout(() => void newestBlock(0), AGAIN.ms);
    },
    () => undefined, // whoever waits for it tells
  );
  return look.head;
}

/** Sets the clock, unless that was done lately or the chain does not answer. */
export const setClock = (): Promise<unknown> => newestBlock(CLOCK_MS).catch(() => undefined);

/** Whether no endpoint of the chain answers in some seconds. */
export const isSilent = (): Promise<boolean> =>
  newestBlock(TIMEOUT_MS).then(
    () => false,
    () => endpoints().length > 0,
  );
