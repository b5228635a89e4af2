import type { Hex } from "../protocol/primitives.ts";
import type { TxReceipt, TxRecord } from "./record.ts";

/** A transaction on its way, with those who wait for it. */
export class Tracked {
  record: TxRecord;
  /** When its newest bytes were last handed to the chain. */
  broadcastAt: number;
  /** Settles when it is confirmed, reverted, given up, or the manager stops. */
  readonly outcome: Promise<TxReceipt>;
  readonly succeed: (receipt: TxReceipt) => void;
  readonly fail: (error: Error) => void;
  #included: Hex | undefined;
  #misses = 0;

  constructor(record: TxRecord, now: number) {
    this.record = record;
    this.broadcastAt = now;
    const { promise, resolve, reject } = Promise.withResolvers<TxReceipt>();
    promise.catch(() => undefined); // nobody may be waiting
    this.outcome = promise;
    this.succeed = resolve;
    this.fail = reject;
  }

  /** Block that holds it, not confirmed yet. */
  get included(): Hex | undefined {
    return this.#included;
  }

  /** Whether nothing tells yet that its nonce is used. */
  get isWaiting(): boolean {
    return this.#included === undefined && this.#misses === 0;
  }

  seenIn(block: Hex | undefined): void {
    this.#included = block;
    this.#misses = 0;
  }

  /** Counts one more look that should have found a receipt, and found none. */
  missed(): number {
    return ++this.#misses;
  }

  found(): void {
    this.#misses = 0;
  }
}
