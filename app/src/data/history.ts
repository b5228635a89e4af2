import { Chronicle, type Question } from "@conun/sdk/history";
import type { Told } from "@conun/sdk/internal";
import { signal as state } from "@preact/signals";
import { blockAt, newestBlock } from "./head.ts";
import { type Network, network } from "./network.ts";
import { chainTime, sawBlock } from "./now.ts";

/** Where the last answer about the market came from, and how many seconds old it was then: for the line that says so. */
export const source = state<(Told & { readonly age: number }) | undefined>(undefined);

/** Seconds after which the newest block is old enough to speak of. */
export const OLD = 120;

/** Milliseconds for which a block counts as the newest one. */
const FRESH_MS = 2_000;

let kept: { readonly of: Network; readonly chronicle: Chronicle } | undefined;

/** The history of the network that is looked at. */
export function chronicle(): Chronicle {
  const of = network();
  if (kept?.of !== of) {
    const onTold = (told: Told): void => {
      if (network() === of) sawBlock(told.time, false);
      source.value = { ...told, age: chainTime() - told.time };
    };
    const chronicle = new Chronicle({
      ...of,
      client: async () => (await import("./client.ts")).chainClient(),
      blockAt: (block) => (block === "latest" ? newestBlock(FRESH_MS) : blockAt(block)),
      onTold,
    });
    kept = { of, chronicle };
  }
  return kept.chronicle;
}

/** What the subgraph says to a question; where it cannot be used, what the chain says. */
export const ask = <T>(question: Question<T>, signal: AbortSignal): Promise<T> => chronicle().ask(question, signal);
