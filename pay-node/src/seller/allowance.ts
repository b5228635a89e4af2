import { DAY_MS } from "@conun/sdk/internal";

/** One payer has at most one in so many parts of it. */
const PARTS = 5;
const ALL = "all";

/** How many transactions are sent that nobody pays for. It fills up again within a day. */
export class Allowance {
  readonly #perDay: number;
  readonly #now: () => number;
  /** What is used, of all and by each payer. */
  readonly #used = new Map<string, number>();
  #filledAt: number;

  constructor(perDay: number, now = () => performance.now()) {
    this.#perDay = perDay;
    this.#now = now;
    this.#filledAt = now();
  }

  allows(payer: string): boolean {
    const days = (this.#now() - this.#filledAt) / DAY_MS;
    if (days * this.#perDay >= 1) {
      this.#filledAt = this.#now();
      for (const key of this.#used.keys()) this.#change(key, -days * this.#sizeOf(key));
    }
    return [ALL, payer].every((key) => (this.#used.get(key) ?? 0) < this.#sizeOf(key));
  }

  /** @param transactions Below zero for those that turned out to be paid for, or were not sent. */
  use(payer: string, transactions = 1): void {
    for (const key of [ALL, payer]) this.#change(key, transactions);
  }

  #sizeOf(key: string): number {
    return key === ALL ? this.#perDay : this.#perDay / PARTS;
  }

  #change(key: string, by: number): void {
    const used = (this.#used.get(key) ?? 0) + by;
    if (used > 0) this.#used.set(key, used);
    else this.#used.delete(key);
  }
}
