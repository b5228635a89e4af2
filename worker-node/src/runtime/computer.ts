import type { Address } from "@conun/sdk";
import { workerError } from "../errors.ts";
import { addUsage, type Capacity, type Needs, NO_USAGE, tasksThatFit, unreservedUsage } from "../strategy/resources.ts";
import type { JobView } from "../strategy/view.ts";
import type { Execute, Outcome, Task } from "./execute.ts";

/** A batch that is to be committed to. */
export interface BatchWork {
  readonly job: JobView;
  readonly batch: bigint;
  /** As its author wrote it. */
  readonly program: Uint8Array;
  /** Phones get none of its tasks. */
  readonly isPrivate?: boolean;
  /** Whether public nodes may compute the job. */
  readonly isDelegable?: boolean;
  /** Wei that a task of so many steps brings. */
  readonly pay: (steps: bigint) => bigint;
  /** Whether it was claimed before it ran: not finishing it costs stake. */
  readonly isClaimed?: boolean;
  /** Outcomes of those of its tasks that were run before, as the job's sample. */
  readonly samples?: readonly Outcome[];
}

export interface Run {
  readonly tasks: readonly Task[];
  /** Stops it: tasks that have not begun do not begin. */
  readonly signal: AbortSignal;
  /** Seconds of a core that a task is expected to take: short ones are handed out several at a time. */
  readonly taskSeconds?: number;
  /** What each task reserves. Without it, a task takes one thread. */
  readonly needs?: Needs | undefined;
  readonly onStart?: () => void;
  /** Called for each task that has ended with a result. */
  readonly onDone?: () => void;
  /** Its tasks run only while no other batch waits for a core, and on some of the cores. */
  readonly idle?: boolean;
  /** Bytes of all outputs at which the rest of the batch is dropped: they are held in memory. */
  readonly maxOutputBytes?: number;
  /** What the tasks are of, where others may help with them. */
  readonly work?: BatchWork;
}

export interface Computed {
  readonly outcomes: readonly Outcome[];
  /** Seconds of a core, all tasks together, without the time that they waited for one. */
  readonly coreSeconds: number;
  /** In a public fleet: the node that computed each outcome, or undefined for the coordinator's own. */
  readonly nodes?: readonly (Address | undefined)[];
}

/** Whatever runs batches. */
export interface Computes {
  /** Threads of the tasks that run now. */
  readonly running: number;
  /** Tasks that can run at a time. */
  readonly cores: number;
  /** In a fleet: the cores that remain if its largest node loses power. */
  readonly fallbackCores?: number | undefined;
  /**
   * Runs all tasks of a batch.
   *
   * @throws the reason of the run's signal, or what the executor threw; then the rest of the batch is dropped.
   */
  run(run: Run): Promise<Computed>;
  /** Hears of a batch of which nothing is left to run: it is paid all the same, and belongs in the books. */
  sampled?(work: BatchWork): void;
}

interface Entry {
  readonly run: Run;
  readonly outcomes: (Outcome | undefined)[];
  next: number;
  missing: number;
  coreSeconds: number;
  outputBytes: number;
  readonly settle: (result: Computed | Error) => void;
  over: boolean;
}

/** Seconds of work that are handed out at a time, where one task is not that long; and tasks at most. */
const GROUP = { seconds: 0.2, tasks: 16 } as const;
/** More tasks than cores are handed out only while all are shorter than this, in seconds: it hides the time between two. */
const SHORT_SECONDS = 1;

/**
 * Runs batches one after another on all cores: while the last tasks of one are running, the first of the next are
 * handed out, so that no core waits at the end of a batch. A later batch overtakes one that waits for reserved resources only
 * with what that leaves free.
 */
export class Computer implements Computes {
  readonly cores: number;
  readonly #execute: Execute;
  readonly #width: number;
  readonly #clock: () => number;
  readonly #idleWidth: number;
  readonly #queue: Entry[] = [];
  readonly #idleQueue: Entry[] = [];
  readonly #capacity: () => Capacity;
  /** Of the running tasks that have needs. */
  #reserved = NO_USAGE;
  #running = 0;
  #idleRunning = 0;
  #longRunning = 0;
  /** Milliseconds of a core that one running task has had, and the clock's time when that was last brought up to date. */
  readonly #share = { ms: 0, at: 0 };

  /**
   * @param width Tasks at a time.
   * @param idleWidth Of these, those of batches that wait for cores nobody else wants.
   * @param cores Of this machine: more tasks than that wait for each other.
   * @param capacity For tasks with needs.
   */
  constructor(
    execute: Execute,
    width: number,
    clock: () => number = () => performance.now(),
    idleWidth = width,
    cores = width,
    capacity: () => Capacity = () => ({ threads: cores, memoryBytes: 0, gpuMemoryBytes: [] }),
  ) {
    this.#capacity = capacity;
    this.cores = cores;
    this.#execute = execute;
    this.#width = width;
    this.#idleWidth = Math.min(width, idleWidth);
    this.#clock = clock;
  }

  get running(): number {
    return this.#running;
  }

  async run(run: Run): Promise<Computed> {
    run.signal.throwIfAborted();
    if (run.tasks.length === 1 && run.tasks[0]?.spare) return this.#runAtOnce(run.tasks[0], run.signal);
    if (run.needs !== undefined && tasksThatFit(run.needs, this.#capacity()) === 0) {
      throw workerError("HOST_FAILURE", "A task needs more threads, memory or GPUs than this machine offers.");
    }
    const { promise, resolve, reject } = Promise.withResolvers<Computed>();
    const settle = (result: Computed | Error) => (result instanceof Error ? reject(result) : resolve(result));
    const outcomes = new Array<Outcome | undefined>(run.tasks.length);
    const counts = { next: 0, missing: run.tasks.length, coreSeconds: 0, outputBytes: 0 };
    const entry: Entry = { run, outcomes, ...counts, settle, over: false };
    (run.idle ? this.#idleQueue : this.#queue).push(entry);
    const onAbort = () => this.#end(entry, asError(run.signal.reason));
    run.signal.addEventListener("abort", onAbort, { once: true });
    this.#pump();
    try {
      return await promise;
    } finally {
      run.signal.removeEventListener("abort", onAbort);
    }
  }

  async #runAtOnce(task: Task, signal: AbortSignal): Promise<Computed> {
    const began = this.#clock();
    const outcome = await this.#execute(task, signal);
    return { outcomes: [outcome], coreSeconds: (this.#clock() - began) / 1000 };
  }

  /** A clock that runs slower while tasks share cores. Read it before the number of running tasks changes. */
  #coreMs(): number {
    const now = this.#clock();
    this.#share.ms += (now - this.#share.at) * Math.min(1, this.cores / this.#running);
    this.#share.at = now;
    return this.#share.ms;
  }

  #pump(): void {
    while (this.#running - (this.#reserved.backgroundThreads ?? 0) < this.#width) {
      const idle = this.#queue.length === 0;
      if (idle && this.#idleRunning >= this.#idleWidth) return;
      const queue = idle ? this.#idleQueue : this.#queue;
      const entry = this.#next(queue);
      if (entry === undefined) return;
      const first = entry.next;
      entry.next += this.#group(entry, queue.length > 1);
      if (entry.next >= entry.run.tasks.length) queue.splice(queue.indexOf(entry), 1);
      void this.#some(entry, first, entry.next);
    }
  }

  /** The first batch whose next task can start. */
  #next(queue: readonly Entry[]): Entry | undefined {
    let used = addUsage(this.#reserved, unreservedUsage(this.#running - this.#reserved.threads));
    for (const entry of queue) {
      const { needs, tasks } = entry.run;
      if (needs === undefined) {
        const isStrict = this.#longRunning > 0 || used.threads > this.#running || isLong(entry.run);
        // An urgent task runs even while the others are paused.
        return used.threads >= this.cores && isStrict && !tasks[0]?.urgent ? undefined : entry;
      }
      if (tasksThatFit(needs, this.#capacity(), used) > 0) return entry;
      used = addUsage(used, needs);
    }
    return undefined;
  }

  /** Tasks to hand out at once: fewer towards the end, so that all cores end together. */
  #group({ run, next }: Entry, moreToCome: boolean): number {
    if (run.needs !== undefined) return 1;
    const left = run.tasks.length - next;
    const share = moreToCome ? left : Math.ceil(left / this.#width);
    const wanted = run.taskSeconds === undefined ? 1 : Math.floor(GROUP.seconds / run.taskSeconds);
    return Math.max(1, Math.min(share, wanted, GROUP.tasks));
  }

  /** Runs the tasks from `first` to the one before `end`. */
  async #some(entry: Entry, first: number, end: number): Promise<void> {
    const idle = entry.run.idle ? 1 : 0;
    const long = isLong(entry.run) ? 1 : 0;
    const began = this.#coreMs();
    const { needs } = entry.run;
    const threads = needs?.threads ?? 1;
    this.#running += threads;
    if (needs !== undefined) this.#reserved = addUsage(this.#reserved, needs);
    this.#idleRunning += idle;
    this.#longRunning += long;
    const { tasks, signal, onStart, onDone } = entry.run;
    const group = end - first > 1 ? Symbol() : undefined;
    const one = async (task: Task, i: number): Promise<void> => {
      onStart?.();
      const outcome = await this.#execute(group ? { ...task, group } : task, signal);
      entry.outcomes[first + i] = outcome;
      entry.outputBytes += outcome.output.length;
      checkOutputBytes(entry.outputBytes, entry.run.maxOutputBytes);
      entry.missing--;
      onDone?.();
    };
    try {
      await Promise.all(tasks.slice(first, end).map(one));
      entry.coreSeconds += (this.#coreMs() - began) / 1000;
      if (entry.missing === 0) {
        this.#end(entry, { outcomes: entry.outcomes as Outcome[], coreSeconds: entry.coreSeconds });
      }
    } catch (error) {
      this.#end(entry, asError(error));
    } finally {
      this.#coreMs();
      this.#running -= threads;
      if (needs !== undefined) this.#reserved = addUsage(this.#reserved, needs, -1);
      this.#longRunning -= long;
      this.#idleRunning -= idle;
      this.#pump();
    }
  }

  #end(entry: Entry, result: Computed | Error): void {
    if (entry.over) return;
    entry.over = true;
    for (const queue of [this.#queue, this.#idleQueue]) {
      const at = queue.indexOf(entry);
      if (at >= 0) queue.splice(at, 1);
    }
    entry.settle(result);
    // What it kept free while it waited is open to the batches behind it.
    if (entry.run.needs !== undefined) this.#pump();
  }
}

/** @throws WorkerError `HOST_FAILURE` if the outputs of a batch exceed the limit. */
export function checkOutputBytes(bytes: number, limit = Number.POSITIVE_INFINITY): void {
  if (bytes <= limit) return;
  throw workerError(
    "HOST_FAILURE",
    `The outputs of the batch have ${bytes} bytes, more than work.max_batch_output_mib.`,
  );
}

const isLong = ({ needs, taskSeconds = Number.POSITIVE_INFINITY }: Run): boolean =>
  needs !== undefined || taskSeconds >= SHORT_SECONDS;

function asError(reason: unknown): Error {
  return reason instanceof Error ? reason : new Error(String(reason));
}
