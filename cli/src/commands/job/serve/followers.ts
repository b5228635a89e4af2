/** Following a job takes several requests a second, so only a limited number are followed at once. */
import { sleep } from "@conun/sdk/internal";
import { Slots } from "./slots.ts";

const LIMITS = {
  running: 16,
  finished: 8,
  /** Long enough to notice an offline worker and to post a backup. */
  turnMs: 30_000,
  /** Between two polls, of all the jobs that are not followed. */
  pollMs: 100,
};

export interface Followed {
  /** Follows the job to its end. After the signal has aborted, it may be called again. */
  follow(signal: AbortSignal): Promise<void>;
  /** Whether the chain shows that no worker has anything left to do. */
  isFinished(signal: AbortSignal): Promise<boolean>;
  /** A download or a comparison that is interrupted every time may never end. */
  readonly isArriving: boolean;
}

export class Followers {
  readonly #limits: typeof LIMITS;
  readonly #running: Slots;
  readonly #finished: Slots;
  readonly #polling = new Slots(1);

  constructor(limits: typeof LIMITS = LIMITS) {
    this.#limits = limits;
    this.#running = new Slots(limits.running);
    this.#finished = new Slots(limits.finished);
  }

  async follow(job: Followed, signal: AbortSignal): Promise<void> {
    for (;;) {
      using _ = await this.#slotFor(job, signal);
      const turn = new AbortController();
      const timer = setInterval(() => {
        if (this.#running.hasQueue && !job.isArriving) turn.abort();
      }, this.#limits.turnMs);
      try {
        return await job.follow(AbortSignal.any([signal, turn.signal]));
      } catch (error) {
        if (!turn.signal.aborted) throw error;
      } finally {
        clearInterval(timer);
      }
    }
  }

  /** A job that has finished does not wait behind those that run. */
  async #slotFor(job: Followed, signal: AbortSignal): Promise<Disposable> {
    const over = new AbortController();
    const queued = AbortSignal.any([signal, over.signal]);
    const leaveQueue = (): void => over.abort();
    this.#untilFinished(job, queued).then(leaveQueue, leaveQueue);
    return this.#running
      .take(queued)
      .catch(() => this.#finished.take(signal))
      .finally(leaveQueue);
  }

  async #untilFinished(job: Followed, signal: AbortSignal): Promise<void> {
    for (;;) {
      using _ = await this.#polling.take(signal);
      await sleep(this.#limits.pollMs, signal);
      // The jobs that are followed report an outage.
      if (await job.isFinished(signal).catch(() => false)) return;
    }
  }
}
