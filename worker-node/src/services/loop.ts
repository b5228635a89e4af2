import { setTimeout as sleep } from "node:timers/promises";
import { describeError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import type { Logger } from "pino";

/** What goes on failing with the same message is told again after this time: a full disk has no room for a line a second. */
const AGAIN_MS = 60_000;

export interface LoopOptions {
  readonly name: string;
  readonly log: Logger;
  /** Milliseconds between two rounds at least. */
  readonly minMs: number;
  /** Milliseconds after which a round comes even if nobody woke the loop. */
  readonly maxMs: number;
}

/** Calls a function again and again: when woken, and from time to time; never twice at once. */
export class Loop {
  readonly #round: () => Promise<void>;
  readonly #options: LoopOptions;
  #woken = Promise.withResolvers<void>();
  #stopping = new AbortController();
  #running: Promise<void> | undefined;
  #rounds = 0;
  /** What went wrong in the last round, and when that was told. */
  #failed: { readonly message: string; readonly toldAt: number } | undefined;

  constructor(round: () => Promise<void>, options: LoopOptions) {
    this.#round = round;
    this.#options = options;
  }

  /** Rounds that have ended. */
  get rounds(): number {
    return this.#rounds;
  }

  start(): void {
    this.#running ??= this.#run();
  }

  wake(): void {
    this.#woken.resolve();
  }

  /** Resolves when the last round is over. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    this.#woken.resolve();
    await this.#running;
  }

  async #run(): Promise<void> {
    const { name, log, minMs, maxMs } = this.#options;
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      this.#woken = Promise.withResolvers<void>();
      try {
        await this.#round();
        this.#failed = undefined;
      } catch (error) {
        if (signal.aborted) return;
        const described = describeError(error);
        const { message } = described;
        if (this.#failed?.message !== message || steadyNow() >= this.#failed.toldAt + AGAIN_MS) {
          log.warn({ error: described }, `${name}: a round failed`);
          this.#failed = { message, toldAt: steadyNow() };
        }
      }
      this.#rounds++;
      const pause = new AbortController();
      const quiet = AbortSignal.any([signal, pause.signal]);
      await sleep(minMs, undefined, { signal }).catch(() => undefined);
      await Promise.race([this.#woken.promise, sleep(maxMs, undefined, { signal: quiet }).catch(() => undefined)]);
      pause.abort();
    }
  }
}
