import { mapAtOnce } from "../../concurrent.ts";
import type { LogPlace } from "../../protocol/events.ts";
import type { Client } from "../client.ts";
import { requireBlock } from "../head.ts";

const READS_AT_ONCE = 8;
const times = new WeakMap<LogPlace, number>();

/** Takes in the time that a node gave with a log. */
export function cameWithTime(place: LogPlace, time: number): void {
  times.set(place, time);
}

/**
 * Unix seconds of the blocks of events, by block. Blocks are asked for only where the node gave no time with the log.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 */
export async function timesOf(
  client: Client,
  events: readonly { readonly log: LogPlace }[],
  signal?: AbortSignal,
): Promise<Map<number, number>> {
  const found = new Map<number, number>();
  for (const { log } of events) if (times.has(log)) found.set(log.blockNumber, times.get(log) as number);
  const missing = new Set(events.map(({ log }) => log.blockNumber).filter((block) => !found.has(block)));
  await mapAtOnce(READS_AT_ONCE, missing, async (block) => {
    found.set(block, (await requireBlock(client, block, signal)).timestamp);
  });
  for (const { log } of events) times.set(log, found.get(log.blockNumber) as number);
  return found;
}
