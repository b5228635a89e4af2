import { AsyncLocalStorage } from "node:async_hooks";
import { DAY_MS } from "@conun/sdk/internal";
import { storageError } from "@conun/sdk/internal/storage";
import { LRUCache } from "lru-cache";

/** The part of the quota that is shared out: until the rest is used, nobody is limited. */
const RESERVE = 0.1;
/** Milliseconds after which all clients start from zero. */
const PERIOD_MS = 7 * DAY_MS;
/** Clients that are remembered; the one that stored longest ago is forgotten for one more. */
const MAX_CLIENTS = 50_000;

const storing = new AsyncLocalStorage<string>();

/** Runs work whose writes count against an anonymous client's share. */
export const storeAs = <T>(client: string, work: () => T): T => storing.run(client, work);

export const storingClient = (): string | undefined => storing.getStore();

/** Keeps one anonymous client from taking the end of the quota: there, each may have stored only as much as is still free. */
export class QuotaShares {
  readonly #quotaBytes: number;
  readonly #now: () => number;
  readonly #stored = new LRUCache<string, number>({ maxSize: MAX_CLIENTS, sizeCalculation: () => 1 });
  #since: number;

  constructor(quotaBytes: number, now: () => number) {
    this.#quotaBytes = quotaBytes;
    this.#now = now;
    this.#since = now();
  }

  /** Counts bytes against the client that is storing, if there is one. Throws StorageError `STORAGE_FULL`. */
  spend(bytes: number, free: number): void {
    const client = storing.getStore();
    if (client === undefined) return;
    if (this.#now() - this.#since > PERIOD_MS) {
      this.#stored.clear();
      this.#since = this.#now();
    }
    const stored = this.#stored.peek(client) ?? 0;
    if (free - bytes < RESERVE * this.#quotaBytes && stored + bytes > free) {
      const message = `The quota is nearly used up, and this address has stored ${stored} bytes this week: the rest is kept for others.`;
      throw storageError("STORAGE_FULL", message);
    }
    this.#stored.set(client, stored + bytes);
  }
}
