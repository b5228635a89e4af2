import { abortable, sleep } from "../../abort.ts";
import { headOf, type TillParts } from "./book.ts";
import { glance, hearHub } from "./sales.ts";

/** Milliseconds before a hub that failed, or had nothing, is asked again. */
const PAUSE_MS = 1_000;
/** And between looks at the chain, so that the till knows its newest cover when the connection goes. */
const LOOK_MS = 60_000;

/** Keeps one request open at the hub for all who wait at a till, for as long as any does. */
export class Follower {
  readonly #till: TillParts;
  readonly #waiting = new Set<{ wake: () => void; onProblem: ((error: unknown) => void) | undefined }>();
  #running: AbortController | undefined;
  #lookedAt = performance.now();

  constructor(till: TillParts) {
    this.#till = till;
  }

  /** Tells those who wait that the store has changed. */
  wake(): void {
    for (const { wake } of this.#waiting) wake();
  }

  /** Yields at once, and then whenever there may be a new sale. Ends with the signal's reason. */
  async *changes(signal?: AbortSignal, onProblem?: (error: unknown) => void): AsyncGenerator<void, never> {
    const waiter = { wake: () => {}, onProblem };
    this.#waiting.add(waiter);
    if (this.#running === undefined) {
      this.#running = new AbortController();
      void this.#follow(this.#running.signal);
    }
    try {
      for (;;) {
        const woken = new Promise<void>((resolve) => {
          waiter.wake = resolve;
        });
        yield;
        await abortable(woken, signal);
      }
    } finally {
      this.#waiting.delete(waiter);
      if (this.#waiting.size === 0) {
        this.#running?.abort();
        this.#running = undefined;
      }
    }
  }

  async #follow(signal: AbortSignal): Promise<void> {
    let [last, askedAt] = [-1, 0];
    while (!signal.aborted) {
      try {
        const { heard } = await headOf(this.#till);
        // After the count was read: what another tab has heard until then, the hub does not tell again.
        this.wake();
        if (heard === last) await sleep(Math.max(0, askedAt + PAUSE_MS - performance.now()), signal);
        [last, askedAt] = [heard, performance.now()];
        if (askedAt - this.#lookedAt >= LOOK_MS) {
          this.#lookedAt = askedAt;
          glance(this.#till, signal).catch(() => undefined);
        }
        await hearHub(this.#till, { after: heard, wait: true }, signal);
      } catch (error) {
        if (signal.aborted) return;
        for (const { onProblem } of this.#waiting) onProblem?.(error);
        this.wake();
        await sleep(PAUSE_MS, signal).catch(() => undefined);
      }
    }
  }
}
