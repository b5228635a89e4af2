import { Allowances } from "./allowances.ts";
import { LIMITS } from "./limits.ts";
import type { Caps } from "./quota.ts";

/** After a call, the slow lane pauses for `factor` times what the call took beyond `freeSeconds`. */
const PAUSE = { freeSeconds: 0.02, factor: 2 } as const;
/** Bursts of debt that are remembered, so that a busy hour does not slow a client for a day. */
const MAX_DEBT = 2;

interface Queue {
  readonly waiting: ((isSlow: boolean) => void)[];
  running: number;
}

/**
 * Shares a backend among clients by the time that their calls take. The client that has used least goes first. All clients
 * that have exceeded their share use one slow lane together, so they wait, but are not refused.
 */
export class Scheduler {
  readonly #caps: Caps;
  readonly #now: () => number;
  readonly #time: Allowances;
  readonly #queues = new Map<string, Queue>();
  #running = 0;
  #isSlowLaneTaken = false;

  constructor(caps: Caps, now = (): number => performance.now() / 1000) {
    this.#caps = caps;
    this.#now = now;
    this.#time = new Allowances(LIMITS.time, now);
  }

  /** Runs some work when it is the client's turn, and charges the client for its duration. */
  async run<T>(client: string, work: () => Promise<T>): Promise<T> {
    const queue = this.#queues.get(client) ?? { waiting: [], running: 0 };
    this.#queues.set(client, queue);
    const isSlow = await new Promise<boolean>((resolve) => {
      queue.waiting.push(resolve);
      this.#dispatch();
    });
    const began = this.#now();
    try {
      return await work();
    } finally {
      const seconds = this.#now() - began;
      if (this.#time.used(client) < MAX_DEBT) this.#time.spend(client, seconds);
      this.#running--;
      if (--queue.running === 0 && queue.waiting.length === 0) this.#queues.delete(client);
      if (isSlow) this.#freeSlowLane(PAUSE.factor * (seconds - PAUSE.freeSeconds));
      this.#dispatch();
    }
  }

  #freeSlowLane(afterSeconds: number): void {
    const free = (): void => {
      this.#isSlowLaneTaken = false;
      this.#dispatch();
    };
    if (afterSeconds > 0) setTimeout(free, afterSeconds * 1000).unref();
    else free();
  }

  #dispatch(): void {
    while (this.#running < this.#caps.total) {
      let next: { readonly queue: Queue; readonly used: number } | undefined;
      for (const [client, queue] of this.#queues) {
        if (queue.waiting.length === 0 || queue.running >= this.#caps.perClient) continue;
        const used = this.#time.used(client);
        if (next === undefined || used < next.used) next = { queue, used };
      }
      if (next === undefined) return;
      const isSlow = next.used > 1;
      if (isSlow && this.#isSlowLaneTaken) return;
      this.#isSlowLaneTaken ||= isSlow;
      this.#running++;
      next.queue.running++;
      next.queue.waiting.shift()?.(isSlow);
    }
  }
}
