import type { Client } from "../client/client.ts";
import { blockAt } from "../client/head.ts";
import { failure } from "../errors/failure.ts";
import type { Place } from "./blocks.ts";

/**
 * Number of the first block at or after a time; that after `head` if there is none. Blocks come about evenly, so it is
 * looked for where it should be; every other look halves what is left, should they not.
 */
export async function firstBlockSince(
  client: Client,
  time: number,
  head: Place,
  signal?: AbortSignal,
): Promise<number> {
  if (head.timestamp < time) return head.number + 1;
  let low = await blockAt(client, client.deployment.block, signal);
  if (low === undefined || low.timestamp >= time) return client.deployment.block;
  let high = head;
  for (let looks = 0; high.number - low.number > 1; looks++) {
    const share = looks % 2 === 0 ? (time - low.timestamp) / (high.timestamp - low.timestamp) : 0.5;
    const guess = low.number + Math.round((high.number - low.number) * share);
    const place = await blockAt(client, Math.min(high.number - 1, Math.max(low.number + 1, guess)), signal);
    if (place === undefined) throw failure("CHAIN_UNAVAILABLE", `The node has no block ${guess}.`);
    if (place.timestamp < time) low = place;
    else high = place;
  }
  return high.number;
}
