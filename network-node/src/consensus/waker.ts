// CometBFT makes a block when its own pool holds something, and else seldom. People's transactions wait in geth's pool,
// so members put the next block's number into CometBFT's.
import type { ChainClock } from "./clock.ts";

/** Blocks that follow one with transactions at once: their senders wait for seeds, and for short windows to end. */
const LIVELY_BLOCKS = 10;
/** A block that is probably empty is made this late in its second, so that a transaction need not wait for the next second. */
const EMPTY_DELAY_SECONDS = 0.6;

export const wakeFor = (height: number): Buffer => Buffer.from(String(height));

export const isWakeFor = (transaction: Uint8Array, height: number): boolean => wakeFor(height).equals(transaction);

/** Asks for the next block whenever there is a reason for one. */
export class Waker {
  readonly #clock: ChainClock;
  readonly #send: (transaction: Buffer) => void;
  #height: number;
  /** Blocks are wanted up to this one. */
  #until: number;
  /** Blocks up to this one may have transactions. */
  #promptUntil: number;
  #asked: NodeJS.Timeout | undefined;

  constructor(height: number, clock: ChainClock, send: (transaction: Buffer) => void) {
    this.#clock = clock;
    this.#send = send;
    this.#height = height;
    this.#until = height;
    this.#promptUntil = height;
  }

  /** A transaction waits. The next block may be built already, so the one after it is wanted too. */
  onPending(): void {
    if (!this.#isPrompt) this.stop();
    this.#promptUntil = this.#height + 2;
    this.#until = Math.max(this.#until, this.#promptUntil);
    this.#ask();
  }

  onBlock(height: number, transactions: number): void {
    this.stop();
    this.#height = height;
    if (transactions > 0) {
      // Until an empty block, nobody reports the transactions that wait.
      this.#promptUntil = height + 1;
      this.#until = height + LIVELY_BLOCKS;
    }
    this.#ask();
  }

  stop(): void {
    clearTimeout(this.#asked);
    this.#asked = undefined;
  }

  get #isPrompt(): boolean {
    return this.#height < this.#promptUntil;
  }

  #ask(): void {
    if (this.#height >= this.#until) return;
    const seconds = this.#clock.wait(this.#isPrompt ? 0 : EMPTY_DELAY_SECONDS);
    this.#asked ??= setTimeout(() => this.#send(wakeFor(this.#height + 1)), seconds * 1000);
  }
}
