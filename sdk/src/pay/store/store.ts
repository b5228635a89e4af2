/** Where a purse or a till keeps its key and its books: texts by keys of ASCII. Several programs or tabs may share one. */
export interface PayStore {
  get(key: string): Promise<string | undefined>;
  /** The values of keys from `from` on and before `to`, in the order of the keys or the reverse. */
  list(range: PayStoreRange): Promise<string[]>;
  /**
   * Reads the keys, calls `change` with their values, and writes what it returns under any keys: all in one step that no
   * other comes between, and durable before it resolves. If `change` throws, nothing is written and it rejects with that.
   */
  update(keys: readonly string[], change: (values: (string | undefined)[]) => Record<string, string>): Promise<void>;
}

export interface PayStoreRange {
  readonly from: string;
  readonly to: string;
  readonly limit: number;
  readonly reverse?: boolean;
}

/** A store that ends with the program: for tests and demonstrations. */
export class MemoryPayStore implements PayStore {
  readonly #values = new Map<string, string>();
  readonly #sorted: string[] = [];

  async get(key: string): Promise<string | undefined> {
    return this.#values.get(key);
  }

  async list({ from, to, limit, reverse }: PayStoreRange): Promise<string[]> {
    const [first, end] = [this.#placeOf(from), this.#placeOf(to)];
    const keys = reverse
      ? this.#sorted.slice(Math.max(first, end - limit), end).reverse()
      : this.#sorted.slice(first, Math.min(end, first + limit));
    return keys.map((key) => this.#values.get(key) as string);
  }

  async update(...[keys, change]: Parameters<PayStore["update"]>): Promise<void> {
    for (const [key, value] of Object.entries(change(keys.map((one) => this.#values.get(one))))) {
      if (!this.#values.has(key)) this.#sorted.splice(this.#placeOf(key), 0, key);
      this.#values.set(key, value);
    }
  }

  /** Of the first key that is not before this one. */
  #placeOf(key: string): number {
    let [low, high] = [0, this.#sorted.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#sorted[middle] as string) < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
