/** A queue whose first item is removed in constant amortized time. `Array.shift` moves all items of a large array. */
export class Deque<T> {
  /** The first items, in reverse order. */
  #front: T[] = [];
  #back: T[] = [];

  get first(): T | undefined {
    return this.#front.at(-1) ?? this.#back[0];
  }

  get size(): number {
    return this.#front.length + this.#back.length;
  }

  push(item: T): void {
    this.#back.push(item);
  }

  unshift(item: T): void {
    this.#front.push(item);
  }

  shift(): T | undefined {
    if (this.#front.length === 0) [this.#front, this.#back] = [this.#back.reverse(), this.#front];
    return this.#front.pop();
  }

  find(matches: (item: T) => boolean): T | undefined {
    return this.#front.findLast(matches) ?? this.#back.find(matches);
  }

  /** @returns Whether the item was in the queue. */
  remove(item: T): boolean {
    for (const items of [this.#back, this.#front]) {
      const at = items.lastIndexOf(item);
      if (at < 0) continue;
      items.splice(at, 1);
      return true;
    }
    return false;
  }

  /** @returns The removed items, in order. */
  removeAll(matches: (item: T) => boolean): T[] {
    const items = this.toArray();
    this.#front = [];
    this.#back = items.filter((item) => !matches(item));
    return items.filter(matches);
  }

  toArray(): T[] {
    return this.#front.toReversed().concat(this.#back);
  }
}
