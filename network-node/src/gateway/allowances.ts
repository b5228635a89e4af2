export interface Rate {
  readonly perSecond: number;
  /** What a client that has been idle may spend at once. */
  readonly burst: number;
}

/** Clients that are remembered; the one that has been idle longest is forgotten for one more. */
const CLIENTS = 50_000;

/** A token bucket for each client. Costs are often known only afterwards, so a bucket can be overdrawn. */
export class Allowances {
  /** By client: the second at which its bucket is full again. */
  readonly #full = new Map<string, number>();
  readonly #rate: Rate;
  readonly #now: () => number;

  constructor(rate: Rate, now = (): number => performance.now() / 1000) {
    this.#rate = rate;
    this.#now = now;
  }

  /** The share of its burst that a client has used; above 1 if it has overdrawn. */
  used(client: string): number {
    return (Math.max(0, (this.#full.get(client) ?? 0) - this.#now()) * this.#rate.perSecond) / this.#rate.burst;
  }

  /** Seconds until a client is within its allowance again; zero for most. */
  wait(client: string): number {
    return (Math.max(0, this.used(client) - 1) * this.#rate.burst) / this.#rate.perSecond;
  }

  /** A negative amount is a refund. */
  spend(client: string, amount: number): void {
    const full = Math.max(this.#full.get(client) ?? 0, this.#now()) + amount / this.#rate.perSecond;
    this.#full.delete(client);
    this.#full.set(client, full);
    if (this.#full.size > CLIENTS) this.#full.delete(this.#full.keys().next().value as string);
  }
}
