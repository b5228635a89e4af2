const MAX_VALUES = 64;

/** Values that the requests of a session share. One whose computation has failed is computed again. */
export class Kept<Value> {
  readonly #values = new Map<string, Promise<Value>>();

  get(key: string, compute: () => Promise<Value>): Promise<Value> {
    let value = this.#values.get(key);
    if (value === undefined) {
      if (this.#values.size >= MAX_VALUES) this.#values.clear();
      value = compute();
      this.#values.set(key, value);
      value.catch(() => this.#values.delete(key));
    }
    return value;
  }
}
