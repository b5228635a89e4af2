import type { Held } from "./process.ts";

/** What a process keeps compiled: programs, code that they share, and their data. */
const MAX_ENTRIES = 16;
const MAX_BYTES = 512 * 2 ** 20;

/** Marks an entry as the one that was used last. */
export function touch(entries: Map<string, Held>, key: string, held: Held): void {
  entries.delete(key);
  entries.set(key, held);
}

/**
 * Makes room for a new entry by removing those that were unused for longest. The process is told to do the same.
 *
 * @param needed A key that stays.
 * @returns The removed keys, the new entry's own among them.
 */
export function evict(entries: Map<string, Held>, key: string, bytes: number, needed?: string): string[] {
  const removed = entries.delete(key) ? [key] : [];
  let total = [...entries.values()].reduce((sum, held) => sum + (held.bytes ?? 0), bytes);
  for (const [oldest, held] of entries) {
    if (entries.size < MAX_ENTRIES && total <= MAX_BYTES) break;
    if (oldest === needed) continue;
    entries.delete(oldest);
    removed.push(oldest);
    total -= held.bytes ?? 0;
  }
  return removed;
}
