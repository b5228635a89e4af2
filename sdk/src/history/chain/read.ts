import type { Client } from "../../client/client.ts";
import { SHALLOW } from "../../client/events/depth.ts";
import { blockAt, newestBlock } from "../../client/head.ts";
import type { Hex } from "../../protocol/primitives.ts";
import type { Place } from "../blocks.ts";

/** How far the chain was read for a question, and what came of it. */
export interface HistoryCursor {
  /** The question: for any other one the cursor is of no use, and not used. */
  readonly question: string;
  readonly block: number;
  /** Where this is not the block's hash any more, the chain is read anew. */
  readonly hash: Hex;
  readonly state: unknown;
}

/** Blocks to read, both ends included. */
export interface Span {
  readonly fromBlock: number;
  readonly toBlock: number;
  readonly signal: AbortSignal | undefined;
}

/** What is gathered from events, range after range. */
export interface Gathering<S> {
  /** Names contract, filter and all else that the state depends on. */
  readonly question: string;
  /** What there is before any event: plain data. */
  readonly start: S;
  /** The first block that matters; the deployment's if left out. */
  readonly first?: (head: Place) => Promise<number>;
  /** The state after more blocks. It does not change the one before. */
  readonly add: (state: S, span: Span) => Promise<S>;
}

/** Something that was read from the chain. */
export interface Read<T> {
  readonly value: T;
  readonly place: Place;
  readonly cursor: HistoryCursor | undefined;
}

/**
 * Gathers events up to the newest block, from where a cursor stands.
 *
 * The cursor that it gives is some blocks behind: a reorganisation of the newest ones never makes it useless.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 */
export async function gather<S>(
  client: Client,
  gathering: Gathering<S>,
  { cursor: given, signal }: { readonly cursor?: HistoryCursor | undefined; readonly signal?: AbortSignal | undefined },
): Promise<Read<S>> {
  const { question, start, add } = gathering;
  let cursor = given?.question === question ? given : undefined;
  for (;;) {
    const head = await newestBlock(client, 0, signal);
    if (cursor !== undefined && (await blockAt(client, cursor.block, signal))?.hash !== cursor.hash) cursor = undefined;
    const first = (await gathering.first?.(head)) ?? client.deployment.block;
    let state = cursor === undefined ? start : (cursor.state as S);
    let fromBlock = Math.max(first, (cursor?.block ?? 0) + 1);
    const deep = head.number - SHALLOW;
    if (deep - fromBlock >= SHALLOW) {
      const place = await blockAt(client, deep, signal);
      state = await add(state, { fromBlock, toBlock: deep, signal });
      if (place !== undefined) cursor = { question, block: deep, hash: place.hash, state };
      fromBlock = deep + 1;
    }
    const value = fromBlock > head.number ? state : await add(state, { fromBlock, toBlock: head.number, signal });
    // A reorganisation while it was read mixes two histories: read again.
    if ((await blockAt(client, head.number, signal))?.hash === head.hash) return { value, place: head, cursor };
  }
}
