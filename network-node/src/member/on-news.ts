import { setTimeout as sleep } from "node:timers/promises";
import { describeError } from "@conun/sdk";
import { backoffDelay } from "@conun/sdk/internal";
import type { Logger } from "../log.ts";

/** Milliseconds between two runs at least, and after failures at most. */
const PAUSE = { least: 1_000, most: 60_000 } as const;

/** Runs something once, and again after each piece of news. In between nothing runs, not even a timer. */
export class OnNews {
  readonly #ending = new AbortController();
  #news = Promise.withResolvers<void>();
  #running: Promise<void> | undefined;

  /** @param work Says whether it is done; else it is run again soon, and ever later if it throws. */
  start(work: (signal: AbortSignal) => Promise<boolean>, logger: Logger): void {
    this.#running = this.#run(work, logger);
  }

  hear(): void {
    this.#news.resolve();
  }

  async stop(): Promise<void> {
    this.#ending.abort();
    this.hear();
    await this.#running;
  }

  async #run(work: (signal: AbortSignal) => Promise<boolean>, logger: Logger): Promise<void> {
    const { signal } = this.#ending;
    for (let failures = 0; !signal.aborted;) {
      this.#news = Promise.withResolvers();
      let retry: NodeJS.Timeout | undefined;
      try {
        if (!(await work(signal))) this.hear();
        failures = 0;
      } catch (error) {
        // The first may come of an engine that is started again, or of a race with another member.
        const { message, hint } = describeError(error);
        if (++failures === 2 && !signal.aborted) logger.warn(`${message} ${hint}`);
        retry = setTimeout(() => this.hear(), backoffDelay(failures, PAUSE.least, PAUSE.most));
      }
      await Promise.all([this.#news.promise, sleep(PAUSE.least, undefined, { signal }).catch(() => undefined)]);
      clearTimeout(retry);
    }
  }
}
