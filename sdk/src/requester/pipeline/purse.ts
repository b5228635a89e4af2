import { abortable } from "../../abort.ts";
import { max, min } from "../../protocol/amounts.ts";

/** What jobs may cost together, in wei: each holds a part while it runs, and gives back what it did not spend. */
export class Purse {
  #left: bigint;
  #holders = 0;
  #wake: (() => void)[] = [];
  #shortage = Promise.withResolvers<void>();

  constructor(budget: bigint) {
    this.#left = budget;
  }

  /** What nobody holds. */
  get left(): bigint {
    return this.#left;
  }

  /** Resolves when somebody waits for money that others hold, now or later. */
  get shortage(): Promise<void> {
    return this.#wake.length > 0 ? Promise.resolve() : this.#shortage.promise;
  }

  /** Takes what a job has already. */
  hold(amount: bigint): void {
    this.#left -= amount;
    this.#holders++;
  }

  /**
   * Takes what is wished, or all that is left. Where others hold what is missing they are waited for: a job with too little
   * has its tasks wait for one another.
   */
  async take(wished: bigint, signal?: AbortSignal): Promise<bigint> {
    while (this.#left < wished && this.#holders > 0) {
      this.#shortage.resolve();
      this.#shortage = Promise.withResolvers();
      await abortable(new Promise<void>((resolve) => this.#wake.push(resolve)), signal);
    }
    const taken = max(0n, min(this.#left, wished));
    this.hold(taken);
    return taken;
  }

  /** As {@link take}, for a holder, who does not wait for itself. */
  async takeMore(wished: bigint, signal?: AbortSignal): Promise<bigint> {
    this.giveBack(0n);
    return this.take(wished, signal);
  }

  /** Returns money without ending a holding. */
  add(amount: bigint): void {
    this.#left += amount;
  }

  /** Ends a holding. @param rest What of it was not spent. */
  giveBack(rest: bigint): void {
    this.#left += rest;
    this.#holders--;
    for (const wake of this.#wake.splice(0)) wake();
  }
}
