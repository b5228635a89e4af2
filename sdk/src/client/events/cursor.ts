import type { Hex } from "../../protocol/primitives.ts";
import { pollUntilFound } from "../../rpc/poll.ts";
import type { Client } from "../client.ts";
import { blockAt, lacksBlock } from "../head.ts";
import type { Told } from "./recent.ts";

/** A place in the chain up to which everything was read. Plain data: keep it anywhere. */
export interface Cursor {
  readonly block: number;
  readonly hash: Hex;
  /** What was told of the newest blocks before it, which are read once more. */
  readonly told?: Told | undefined;
}

/** Where reading stood, oldest first. */
export type Trail = readonly Pick<Cursor, "block" | "hash">[];

/** Places that are kept to find how far a reorganisation reaches. */
const TRAIL = 256;
/** Milliseconds between looks for a block that may be gone. */
const PAUSE_MS = 20;

/** A trail with one more place. */
export function extended(trail: Trail, { block, hash }: Cursor): Trail {
  return [...trail.filter((place) => place.block < block), { block, hash }].slice(-TRAIL);
}

/**
 * The newest place of a trail that is still on the chain; undefined if none is.
 *
 * @param head The newest block: a node that lacks one below it lags.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 */
export async function lastStanding(
  client: Client,
  trail: Trail,
  head: number,
  signal?: AbortSignal,
): Promise<number | undefined> {
  for (const place of trail.toReversed()) {
    const look = () => blockAt(client, place.block, signal);
    const isNewest = place === trail.at(-1);
    if (place.block > head && !isNewest) continue;
    const found = await pollUntilFound(look, PAUSE_MS, signal);
    if (found === undefined && place.block <= head) throw lacksBlock(place.block);
    if (found?.hash === place.hash) return place.block;
  }
  return undefined;
}
