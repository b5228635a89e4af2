interface Barrier<Party> {
  readonly arrived: Set<Party>;
  readonly open: () => void;
  readonly passed: Promise<unknown>;
}

/** Lets parties that run at once share an event. A party that has left holds nobody up. */
export class Barriers<Party> {
  readonly #parties: Set<Party>;
  readonly #barriers = new Map<string, Barrier<Party>>();

  constructor(parties: Iterable<Party>) {
    this.#parties = new Set(parties);
  }

  /** Waits until all parties have arrived at this name, and then for the event, which happens once. */
  async arrive(party: Party, name: string, event: () => unknown): Promise<void> {
    let barrier = this.#barriers.get(name);
    if (barrier === undefined) {
      const { promise, resolve } = Promise.withResolvers<void>();
      barrier = { arrived: new Set(), open: resolve, passed: promise.then(event) };
      this.#barriers.set(name, barrier);
    }
    barrier.arrived.add(party);
    this.#openComplete();
    await barrier.passed;
  }

  leave(party: Party): void {
    this.#parties.delete(party);
    this.#openComplete();
  }

  #openComplete(): void {
    for (const { arrived, open } of this.#barriers.values()) if (this.#parties.isSubsetOf(arrived)) open();
  }
}
