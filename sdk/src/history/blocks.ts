import type { Client } from "../client/client.ts";
import { type BlockHead, blockAt } from "../client/head.ts";
import { mapAtOnce } from "../concurrent.ts";

/** A block, as far as the history needs it. */
export type Place = Omit<BlockHead, "parentHash">;

const READS_AT_ONCE = 8;
const HOUR = 3600;

/** Entries with the unix seconds of their blocks. */
export async function withTimes<T extends { readonly block: number }, N extends string>(
  client: Client,
  entries: readonly T[],
  name: N,
  signal?: AbortSignal,
): Promise<(T & Readonly<Record<N, number>>)[]> {
  const blocks = [...new Set(entries.map(({ block }) => block))];
  const heads = await mapAtOnce(READS_AT_ONCE, blocks, (block) => blockAt(client, block, signal));
  const times = new Map(heads.map((head, i) => [blocks[i], head?.timestamp ?? 0]));
  return entries.map((entry) => ({ ...entry, [name]: times.get(entry.block) }) as T & Record<N, number>);
}

/** Unix seconds of the full hour with which so many hours before a time begin: the subgraph knows sums of hours. */
export function startOf(hours: number, time: number): number {
  return Math.max(0, Math.floor((time - hours * HOUR) / HOUR) * HOUR);
}
