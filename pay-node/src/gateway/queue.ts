import { failure } from "@conun/sdk";
import type { Computed } from "./jobs.ts";
import { HELD_BYTES, LIMITS } from "./limits.ts";
import type { Order } from "./order.ts";

/** A request's part of a job. */
export interface Part extends Computed {
  /** Number in the job of its first task. */
  readonly first: number;
}

/** A request's place, from before its payment is held until it is answered. */
export interface Place extends Disposable {
  /** Has its tasks computed, now that they are paid for. */
  compute(): Promise<Part>;
}

type Compute = (orders: readonly [Order, ...Order[]]) => Promise<Computed>;

interface Waiting extends Pick<PromiseWithResolvers<Part>, "resolve" | "reject"> {
  readonly order: Order;
  readonly since: number;
}

const JOBS_AT_ONCE = 8;
/** Of programs with their limits, among all requests that have a place: each needs a job of its own. */
const KINDS = 4 * JOBS_AT_ONCE;
/** A request waits so long for others of its kind: a moment, and longer while their payments are coming in. */
const COMPANY_MS = { least: 50, most: 3000 } as const;
/** With the time of a job, this is within the ten minutes for which a payment is held. */
const LONGEST_WAIT_MS = 120_000;
const TICK_MS = 25;

/** Lets a bounded number of requests in, and makes jobs of them, the oldest first. */
export class Queue {
  readonly #capacity: number;
  readonly #compute: Compute;
  readonly #placed = new Set<Order>();
  /** Those with a place whose payment is not held yet. */
  readonly #paying = new Set<Order>();
  #waiting: Waiting[] = [];
  #jobs = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(capacity: number, compute: Compute) {
    this.#capacity = capacity;
    this.#compute = compute;
  }

  get size(): number {
    return this.#placed.size;
  }

  /** Orders for which no job is posted yet. */
  get unposted(): Order[] {
    return [...this.#paying, ...this.#waiting.map(({ order }) => order)];
  }

  hasRoom(order: Order): boolean {
    if (this.#placed.size >= this.#capacity) return false;
    const all = [...this.#placed, order];
    const bytes = all.reduce((sum, one) => sum + one.bytes, 0);
    return bytes <= HELD_BYTES && new Set(all.map(({ kind }) => kind)).size <= KINDS;
  }

  place(order: Order): Place {
    this.#placed.add(order);
    this.#paying.add(order);
    return {
      compute: () => {
        const { promise, resolve, reject } = Promise.withResolvers<Part>();
        this.#paying.delete(order);
        this.#waiting.push({ order, since: performance.now(), resolve, reject });
        this.#timer ??= setInterval(() => this.#moveOn(), TICK_MS);
        return promise;
      },
      [Symbol.dispose]: () => {
        this.#placed.delete(order);
        this.#paying.delete(order);
      },
    };
  }

  #moveOn(): void {
    const age = ({ since }: Waiting): number => performance.now() - since;
    const coming = new Set([...this.#paying].map(({ kind }) => kind));
    const isRipe = (one: Waiting): boolean => age(one) >= COMPANY_MS[coming.has(one.order.kind) ? "most" : "least"];
    for (let next = this.#waiting.find(isRipe); next && this.#jobs < JOBS_AT_ONCE; next = this.#waiting.find(isRipe)) {
      const { kind } = next.order;
      let tasks = 0;
      void this.#run(
        this.#take(({ order }) => {
          if (order.kind === kind) tasks += order.tasks.length;
          return order.kind === kind && tasks <= LIMITS.tasks;
        }),
      );
    }
    for (const { reject } of this.#take((one) => age(one) > LONGEST_WAIT_MS)) {
      reject(failure("TIMED_OUT", "A request has waited too long for the jobs before it."));
    }
    if (this.#waiting.length > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #take(isTaken: (one: Waiting) => boolean): Waiting[] {
    const { taken = [], left = [] } = Object.groupBy(this.#waiting, (one) => (isTaken(one) ? "taken" : "left"));
    this.#waiting = left;
    return taken;
  }

  async #run(together: readonly Waiting[]): Promise<void> {
    this.#jobs++;
    try {
      const { results, ...shared } = await this.#compute(together.map(({ order }) => order) as [Order, ...Order[]]);
      let first = 0;
      for (const { order, resolve } of together) {
        resolve({ ...shared, first, results: results.slice(first, first + order.tasks.length) });
        first += order.tasks.length;
      }
    } catch (error) {
      for (const { reject } of together) reject(error);
    } finally {
      this.#jobs--;
    }
  }
}
