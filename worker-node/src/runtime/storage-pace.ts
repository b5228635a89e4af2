/** A peer is slow if a block takes longer than both this time and this multiple of a storage service's time. */
const SLOW = { ms: 4_000, factor: 4 } as const;
/** A failed or slow peer is avoided for this multiple of the time that it cost, and at least for this time. */
const AVOIDED = { factor: 20, ms: 5_000 } as const;
/** No peer is asked while this many are avoided, plus two for each one that works. */
const MAX_AVOIDED = 8;
/** With each faster block, the time of a service falls to this share at most. */
const DECAY = 0.9;

export interface Exchange {
  readonly ms: number;
  readonly endedAt: number;
  readonly hasFailed: boolean;
}

/** Decides from each peer's latest exchange which ones a download asks. Times are in milliseconds. */
export class PeerPace {
  readonly #latest = new Map<string, Exchange>();
  readonly #delivered = new Set<string>();
  #originMs = 0;

  /** The time that a peer may take for a block just because storage is slow: the peer may be waiting for it too. */
  get excusedMs(): number {
    return SLOW.factor * this.#originMs;
  }

  /** Notes the time of a block from a storage service. */
  recordOrigin(ms: number): void {
    this.#originMs = Math.max(ms, DECAY * this.#originMs);
  }

  record(name: string, exchange: Exchange): void {
    this.#latest.set(name, exchange);
    if (!exchange.hasFailed) this.#delivered.add(name);
  }

  /** The peers that are worth asking: new ones first, then the fastest. */
  choose<T extends { readonly name: string }>(peers: readonly T[], now: number): T[] {
    const avoided = [...this.#latest.keys()].filter((name) => this.isAvoided(name, now)).length;
    const working = [...this.#latest.values()].filter((one) => !this.#isPoor(one)).length;
    if (avoided >= MAX_AVOIDED + 2 * working) return [];
    const msOf = ({ name }: T): number => this.#latest.get(name)?.ms ?? 0;
    return peers.filter(({ name }) => !this.isAvoided(name, now)).sort((a, b) => msOf(a) - msOf(b));
  }

  isAvoided(name: string, now: number): boolean {
    const latest = this.#latest.get(name);
    if (latest === undefined || !this.#isPoor(latest)) return false;
    // Otherwise an overloaded service would drive workers from their peers, and get still more requests.
    const lostMs = latest.ms - (this.#delivered.has(name) ? this.excusedMs : 0);
    return now < latest.endedAt + Math.max(AVOIDED.ms, AVOIDED.factor * lostMs);
  }

  #isPoor({ ms, hasFailed }: Exchange): boolean {
    return hasFailed || ms > Math.max(SLOW.ms, this.excusedMs);
  }
}
