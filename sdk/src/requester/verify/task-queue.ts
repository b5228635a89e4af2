import type { RunResult } from "../../dispute/source.ts";

/** What local threads compute first. Only `urgent` interrupts a running task. */
const PRIORITIES = ["urgent", "arrived", "correction", "ahead", "idle"] as const;
export type Priority = (typeof PRIORITIES)[number];

/** How a task is wanted. */
export interface Demand {
  readonly priority: Priority;
  /** Within a priority, the lowest goes first. */
  readonly order: number;
  /** Steps after which it is enough to know that the task takes more. */
  readonly limit?: bigint | undefined;
}

/** A place in the queue. */
export interface Ticket {
  /** Undefined if the task takes more than the limit. Never settles once it is cancelled. */
  readonly result: Promise<RunResult | undefined>;
  readonly isRunning: () => boolean;
  readonly change: (demand: Demand) => void;
  readonly cancel: () => void;
}

/** Runs a task; gives undefined if it takes more than the limit. */
type Run = (task: number, limit: bigint | undefined, signal: AbortSignal) => Promise<RunResult | undefined>;

interface Request {
  readonly task: number;
  demand: Demand;
  readonly resolve: (result: RunResult | undefined) => void;
  readonly reject: (error: unknown) => void;
}

interface Running {
  readonly limit: bigint | undefined;
  readonly abort: AbortController;
}

/** Runs tasks on a number of threads by priority. All who want the same task share one run. */
export class TaskQueue {
  readonly #threads: number;
  readonly #run: Run;
  /** By priority, sorted by order. An entry is void once its request has ended or has another demand. */
  readonly #waiting = PRIORITIES.map((): { readonly request: Request; readonly demand: Demand }[] => []);
  readonly #requests = new Map<number, Set<Request>>();
  /** The oldest first. */
  readonly #running = new Map<number, Running>();
  #isStopped = false;

  constructor(threads: number, run: Run) {
    this.#threads = threads;
    this.#run = run;
  }

  add(task: number, demand: Demand): Ticket {
    const { promise, resolve, reject } = Promise.withResolvers<RunResult | undefined>();
    const request: Request = { task, demand, resolve, reject };
    this.#requests.set(task, (this.#requests.get(task) ?? new Set<Request>()).add(request));
    const change = (next: Demand): void => {
      if (!this.#requests.get(task)?.has(request)) return;
      request.demand = { ...next };
      const running = this.#running.get(task);
      // A run without a limit could last longer than the challenge window.
      const restarts = next.priority === "urgent" && next.limit !== undefined && running?.limit === undefined;
      if (running !== undefined && restarts) this.#interrupt(task);
      else this.#enqueue(request);
      this.#dispatch();
    };
    const cancel = (): void => {
      this.#remove(request);
      if (!this.#requests.has(task)) this.#interrupt(task);
      this.#dispatch();
    };
    change(demand);
    return { result: promise, isRunning: () => this.#running.has(task), change, cancel };
  }

  /** Ends all runs. No ticket settles any more. */
  stop(): void {
    this.#isStopped = true;
    this.#requests.clear();
    for (const task of this.#running.keys()) this.#interrupt(task);
  }

  #enqueue(request: Request): void {
    const { demand } = request;
    const queue = this.#waiting[PRIORITIES.indexOf(demand.priority)] ?? [];
    queue.splice(queue.findLastIndex((other) => other.demand.order <= demand.order) + 1, 0, { request, demand });
  }

  #dispatch(): void {
    for (let next = this.#next(); next !== undefined && !this.#isStopped; next = this.#next()) {
      if (this.#running.size >= this.#threads) {
        const canYield = (task: number): boolean =>
          ![...(this.#requests.get(task) ?? [])].some(({ demand }) => demand.priority === "urgent");
        const newest = next.demand.priority === "urgent" ? [...this.#running.keys()].findLast(canYield) : undefined;
        if (newest === undefined) return;
        this.#interrupt(newest);
      }
      void this.#start(next);
    }
  }

  #next(): Request | undefined {
    for (const queue of this.#waiting) {
      for (let head = queue[0]; head !== undefined; head = queue[0]) {
        const { request, demand } = head;
        const isWanted = request.demand === demand && this.#requests.get(request.task)?.has(request);
        if (isWanted && !this.#running.has(request.task)) return request;
        queue.shift();
      }
    }
    return undefined;
  }

  async #start({ task, demand: { limit } }: Request): Promise<void> {
    const running = { limit, abort: new AbortController() };
    this.#running.set(task, running);
    const [outcome] = await Promise.allSettled([this.#run(task, limit, running.abort.signal)]);
    if (this.#running.get(task) !== running) return;
    this.#running.delete(task);
    for (const request of this.#requests.get(task) ?? []) {
      const own = request.demand.limit;
      const exceedsOwn = own !== undefined && limit !== undefined && own <= limit;
      if (outcome.status === "fulfilled" && outcome.value === undefined && !exceedsOwn) this.#enqueue(request);
      else {
        this.#remove(request);
        if (outcome.status === "fulfilled") request.resolve(outcome.value);
        else request.reject(outcome.reason);
      }
    }
    this.#dispatch();
  }

  /** Ends a task's run. Whoever still wants it waits again. */
  #interrupt(task: number): void {
    this.#running.get(task)?.abort.abort();
    this.#running.delete(task);
    for (const request of this.#requests.get(task) ?? []) this.#enqueue(request);
  }

  #remove(request: Request): void {
    const requests = this.#requests.get(request.task);
    requests?.delete(request);
    if (requests?.size === 0) this.#requests.delete(request.task);
  }
}
