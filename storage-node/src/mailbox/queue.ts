import { EventEmitter, once } from "node:events";
import { LONG_POLL_MS, MAILBOX_LIMITS } from "@conun/sdk/internal/pools";

/** Of all readers together. The oldest item is dropped first; its reader then relies on the chain. */
export const QUEUE_LIMITS = { bytes: 67_108_864, ms: 60_000 } as const;
/** More than an item takes beside its content, in memory and in an answer. */
const ENTRY_BYTES = 512;
/** A reader that has received items asks again within this time. */
const READING_MS = 500;

interface Entry<Item> {
  readonly key: string;
  readonly item: Item;
  readonly bytes: number;
  readonly number: number;
  readonly at: number;
  servedAt?: number;
}

export interface Page<Item> {
  readonly items: readonly Item[];
  readonly cursor: number;
}

/** Keeps streamed results or messages in memory for a short time, by job or by inbox. */
export class Queue<Item> {
  /** The oldest first. */
  readonly #entries = new Set<Entry<Item>>();
  readonly #byKey = new Map<string, Set<Entry<Item>>>();
  readonly #arrivals = new EventEmitter().setMaxListeners(0);
  readonly #sizeOf: (item: Item) => number;
  #bytes = 0;
  /** Starts from the time, so that a cursor outlasts a restart. */
  #number = 1_000 * Date.now();

  constructor(sizeOf: (item: Item) => number) {
    this.#sizeOf = sizeOf;
  }

  add(key: string, item: Item): void {
    const entry = { key, item, bytes: ENTRY_BYTES + this.#sizeOf(item), number: ++this.#number, at: performance.now() };
    this.#entries.add(entry);
    this.#byKey.set(key, (this.#byKey.get(key) ?? new Set<Entry<Item>>()).add(entry));
    this.#bytes += entry.bytes;
    this.#trim();
    this.#arrivals.emit(key);
  }

  page(key: string, after: number): Page<Item> {
    this.#trim();
    const items: Item[] = [];
    let bytes = 0;
    for (const entry of this.#byKey.get(key) ?? []) {
      if (entry.number <= after) continue;
      bytes += entry.bytes;
      if (bytes > MAILBOX_LIMITS.messageBytes) return { items, cursor: entry.number - 1 };
      items.push(entry.item);
      entry.servedAt = performance.now();
    }
    return { items, cursor: this.#number };
  }

  /** As {@link page}, but waits for a while if that is empty. */
  async poll(key: string, after: number, signal: AbortSignal): Promise<Page<Item>> {
    const page = this.page(key, after);
    if (page.items.length > 0) return page;
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), LONG_POLL_MS);
    await once(this.#arrivals, key, { signal: AbortSignal.any([late.signal, signal]) }).catch(() => undefined);
    clearTimeout(timer);
    return this.page(key, after);
  }

  hasReader(key: string): boolean {
    const since = performance.now() - READING_MS;
    const isJustServed = ({ servedAt = since }: Entry<Item>): boolean => servedAt > since;
    return this.#arrivals.listenerCount(key) > 0 || [...(this.#byKey.get(key) ?? [])].some(isJustServed);
  }

  #trim(): void {
    for (const entry of this.#entries) {
      if (this.#bytes <= QUEUE_LIMITS.bytes && performance.now() < entry.at + QUEUE_LIMITS.ms) return;
      const ofKey = this.#byKey.get(entry.key);
      ofKey?.delete(entry);
      if (ofKey?.size === 0) this.#byKey.delete(entry.key);
      this.#entries.delete(entry);
      this.#bytes -= entry.bytes;
    }
  }
}
