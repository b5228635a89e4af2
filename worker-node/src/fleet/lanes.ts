import { Deque } from "./deque.ts";

/** Queues by key. An item that cannot leave holds up only the items behind it in its own queue. */
export class Lanes<T extends { readonly order: number }> {
  readonly #lanes = new Map<string, Deque<T>>();

  of(key: string): Deque<T> {
    const lane = this.#lanes.get(key) ?? new Deque<T>();
    this.#lanes.set(key, lane);
    return lane;
  }

  get all(): readonly Deque<T>[] {
    return [...this.#lanes.values()];
  }

  /** The queue with the oldest first item, apart from some. Empty queues are forgotten. */
  oldest(except: ReadonlySet<Deque<T>>): Deque<T> | undefined {
    let oldest: Deque<T> | undefined;
    for (const [key, lane] of this.#lanes) {
      const { first } = lane;
      if (first === undefined) this.#lanes.delete(key);
      else if (!except.has(lane) && first.order < (oldest?.first?.order ?? Number.POSITIVE_INFINITY)) oldest = lane;
    }
    return oldest;
  }
}
