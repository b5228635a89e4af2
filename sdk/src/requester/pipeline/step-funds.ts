import { max, min } from "../../protocol/amounts.ts";
import type { Bill } from "./bill.ts";
import type { Purse } from "./purse.ts";

/** The part of a pipeline's budget that one step holds. It is never less than what the step's jobs can cost. */
export class StepFunds {
  /** Wei, as of the last bill. */
  spent = 0n;
  readonly #purse: Purse;
  readonly #readBill: () => Promise<Bill>;
  readonly #signal: AbortSignal;
  #held = 0n;

  constructor(purse: Purse, readBill: () => Promise<Bill>, signal: AbortSignal) {
    this.#purse = purse;
    this.#readBill = readBill;
    this.#signal = signal;
  }

  /** Holds exactly what the step has committed on chain. */
  async reconcile(): Promise<void> {
    const { spent, committed } = await this.#readBill();
    this.#purse.add(this.#held - committed);
    this.#held = committed;
    this.spent = spent;
  }

  /** Does work that may take or return money. Steps that are short of money wait for its end. */
  async spending<T>(work: () => Promise<T>): Promise<T> {
    this.#purse.hold(0n);
    try {
      const value = await work();
      await this.reconcile();
      return value;
    } catch (error) {
      // Without a bill, the step keeps all that it holds.
      if (!this.#signal.aborted) await this.reconcile().catch(() => undefined);
      throw error;
    } finally {
      this.#purse.giveBack(0n);
    }
  }

  /** Takes what is wished, or all that is left once no other step can return any. Call it within {@link spending}. */
  async take(wished: bigint): Promise<bigint> {
    const taken = await this.#purse.takeMore(wished, this.#signal);
    this.#held += taken;
    return taken;
  }

  /** As {@link take}, without waiting for other steps. */
  takeNow(wished: bigint): bigint {
    const taken = max(0n, min(this.#purse.left, wished));
    this.#purse.add(-taken);
    this.#held += taken;
    return taken;
  }
}
