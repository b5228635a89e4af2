import { performance } from "node:perf_hooks";
import { RateLimit } from "@conun/sdk/internal/node";
import { LIMITS } from "./limits.ts";
import type { Caps } from "./quota.ts";

/** What a call takes beyond this many seconds is long. On a busy machine, cheap calls come close to it. */
const SHORT_SECONDS = 0.1;
/** After a call, the lane for long calls pauses for so many times its duration. */
const PAUSE = 2;
/** Up to this much of a call is not charged if this process was busy meanwhile: the response had to wait for it. */
const OWN_DELAY_SECONDS = 0.05;
/** Bursts of debt that are remembered, so that a busy hour does not slow a client for a day. */
const MAX_DEBT = 2;

/** Where a client's calls run once it has exceeded its share. Each lane runs one call at a time. */
type Lane = "short" | "long";

interface Queue {
  readonly waiting: ((lane: Lane | undefined) => void)[];
  running: number;
}

/**
 * Shares a backend among clients by the time that their calls take. The client that has used least goes first. Clients
 * that have exceeded their share wait in a lane, and are not refused. There are two lanes, so that many workers behind
 * one address never wait for another client's long calls.
 */
export class Scheduler {
  readonly #caps: Caps;
  readonly #speedup: () => number;
  readonly #now: () => number;
  readonly #time: RateLimit;
  readonly #longTime: RateLimit;
  readonly #queues = new Map<string, Queue>();
  readonly #taken = new Set<Lane | undefined>();
  #running = 0;

  /** @param speedup Multiplies the share for short calls. */
  constructor(caps: Caps, speedup = (): number => 1, now = (): number => performance.now() / 1000) {
    this.#caps = caps;
    this.#speedup = speedup;
    this.#now = now;
    this.#time = new RateLimit(LIMITS.time, now);
    this.#longTime = new RateLimit(LIMITS.time, now);
  }

  /** Runs some work when it is the client's turn, and charges the client for its duration. */
  async run<T>(client: string, work: () => Promise<T>): Promise<T> {
    const queue = this.#queues.get(client) ?? { waiting: [], running: 0 };
    this.#queues.set(client, queue);
    const lane = await new Promise<Lane | undefined>((resolve) => {
      queue.waiting.push(resolve);
      this.#dispatch();
    });
    const [began, busy] = [this.#now(), performance.eventLoopUtilization()];
    try {
      return await work();
    } finally {
      const ownDelay = Math.min(performance.eventLoopUtilization(busy).active / 1000, OWN_DELAY_SECONDS);
      const seconds = Math.max(0, this.#now() - began - ownDelay);
      charge(this.#time, client, seconds / this.#speedup());
      charge(this.#longTime, client, seconds - SHORT_SECONDS);
      this.#running--;
      if (--queue.running === 0 && queue.waiting.length === 0) this.#queues.delete(client);
      if (lane === "long") setTimeout(() => this.#free(lane), PAUSE * seconds * 1000).unref();
      this.#free(lane === "long" ? undefined : lane);
    }
  }

  #free(lane: Lane | undefined): void {
    this.#taken.delete(lane);
    this.#dispatch();
  }

  #laneOf(client: string): Lane | undefined {
    if (this.#longTime.used(client) > 1) return "long";
    return this.#time.used(client) > 1 ? "short" : undefined;
  }

  #dispatch(): void {
    while (this.#running < this.#caps.total) {
      let next: { readonly queue: Queue; readonly lane: Lane | undefined; readonly used: number } | undefined;
      for (const [client, queue] of this.#queues) {
        if (queue.waiting.length === 0 || queue.running >= this.#caps.perClient) continue;
        const [lane, used] = [this.#laneOf(client), this.#time.used(client) + this.#longTime.used(client)];
        if (!this.#taken.has(lane) && (next === undefined || used < next.used)) next = { queue, lane, used };
      }
      if (next === undefined) return;
      if (next.lane !== undefined) this.#taken.add(next.lane);
      this.#running++;
      next.queue.running++;
      next.queue.waiting.shift()?.(next.lane);
    }
  }
}

function charge(allowances: RateLimit, client: string, seconds: number): void {
  if (seconds > 0 && allowances.used(client) < MAX_DEBT) allowances.charge(client, seconds);
}
