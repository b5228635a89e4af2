import { DAY_MS } from "@conun/sdk/internal";

/** One part in so many of its coins is what a member pays for strangers in a day. */
const PARTS = 100n;

/** What a member spends on others' gas. Accounts cost nothing to make, so only a limit for all of them together holds. */
export class RelayBudget {
  readonly #now: () => number;
  #spent = 0n;
  #until = 0;

  constructor(now = (): number => performance.now()) {
    this.#now = now;
  }

  /** Books what something may cost, if that fits. @param coins What the member has now; both in wei. */
  take(cost: bigint, coins: bigint): boolean {
    if (this.#now() >= this.#until) [this.#spent, this.#until] = [0n, this.#now() + DAY_MS];
    if ((this.#spent + cost) * PARTS > coins) return false;
    this.#spent += cost;
    return true;
  }
}
