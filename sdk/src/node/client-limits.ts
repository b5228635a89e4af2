import { LRUCache } from "lru-cache";

/** A client's address, or undefined for the server's own machine, to which only the totals apply. */
export type ClientKey = string | undefined;

/** Something that is held for a while, such as connections or bytes, with a limit per client and one in total. */
export class Quota {
  readonly #limits: { readonly client: number; readonly total: number };
  readonly #held = new Map<string, number>();
  #total = 0;

  constructor(limits: { readonly client: number; readonly total: number }) {
    this.#limits = limits;
  }

  /** Whether both are still below their limits. The amount that is taken next may exceed them. */
  hasRoom(client: ClientKey): boolean {
    const own = client === undefined ? 0 : (this.#held.get(client) ?? 0);
    return own < this.#limits.client && this.#total < this.#limits.total;
  }

  /** @returns What gives it back; call that once. */
  take(client: ClientKey, amount = 1): () => void {
    this.#add(client, amount);
    return () => this.#add(client, -amount);
  }

  #add(client: ClientKey, amount: number): void {
    this.#total += amount;
    if (client === undefined) return;
    const own = (this.#held.get(client) ?? 0) + amount;
    if (own > 0) this.#held.set(client, own);
    else this.#held.delete(client);
  }
}

/** Clients that are remembered. The one that was seen longest ago is forgotten first. */
const MAX_CLIENTS = 100_000;

/** A token bucket for each client. Work is charged when its cost is known, so a bucket can go into debt. */
export class RateLimit {
  readonly #limits: { readonly perSecond: number; readonly burst: number };
  readonly #now: () => number;
  /** The second at which each client's bucket is full again. `max` would allocate all entries in advance. */
  readonly #fullAt = new LRUCache<string, number>({ maxSize: MAX_CLIENTS, sizeCalculation: () => 1 });

  constructor(limits: { readonly perSecond: number; readonly burst: number }, now = () => performance.now() / 1000) {
    this.#limits = limits;
    this.#now = now;
  }

  /** Whole seconds until a client is served again; zero if it is served now. */
  wait(client: ClientKey): number {
    return Math.ceil(this.debtSeconds(client));
  }

  /** The exact seconds until a client's bucket is out of debt. */
  debtSeconds(client: ClientKey): number {
    return Math.max(0, this.#secondsToFill(client) - this.#limits.burst / this.#limits.perSecond);
  }

  /** The share of its burst that a client has used; above 1 if it is in debt. */
  used(client: ClientKey): number {
    return (this.#secondsToFill(client) * this.#limits.perSecond) / this.#limits.burst;
  }

  /** Negative points are a refund. */
  charge(client: ClientKey, points: number): void {
    if (client === undefined) return;
    const fullAt = Math.max(this.#fullAt.peek(client) ?? 0, this.#now()) + points / this.#limits.perSecond;
    this.#fullAt.set(client, fullAt);
  }

  #secondsToFill(client: ClientKey): number {
    return client === undefined ? 0 : Math.max(0, (this.#fullAt.peek(client) ?? 0) - this.#now());
  }
}
