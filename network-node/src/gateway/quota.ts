export interface Caps {
  readonly perClient: number;
  readonly total: number;
}

/** The last quarter of the total is only for clients that hold little, so that a few large ones cannot shut out the rest. */
const RESERVE = { from: 3 / 4, smallShare: 1 / 32 } as const;

/** Counts something that clients hold and give back, such as connections or bytes of memory. */
export class Quota {
  readonly #caps: Caps;
  readonly #held = new Map<string, number>();
  #total = 0;

  constructor(caps: Caps) {
    this.#caps = caps;
  }

  /** @returns False, with nothing taken, if there is no room. */
  take(client: string, amount = 1): boolean {
    const { perClient, total } = this.#caps;
    const held = (this.#held.get(client) ?? 0) + amount;
    const room = held <= perClient * RESERVE.smallShare ? total : total * RESERVE.from;
    if (held > perClient || this.#total + amount > room) return false;
    this.#held.set(client, held);
    this.#total += amount;
    return true;
  }

  release(client: string, amount = 1): void {
    const held = (this.#held.get(client) ?? 0) - amount;
    if (held > 0) this.#held.set(client, held);
    else this.#held.delete(client);
    this.#total -= amount;
  }
}
