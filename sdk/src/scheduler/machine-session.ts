import {
  type MachineMessage,
  type MachineOffer,
  NO_OFFER,
  type Offer,
  OUTPUT_TOO_LARGE,
  RESOURCES,
  type Resources,
  SCHEDULER_LIMITS,
  type Send,
  type ToMachine,
} from "./messages.ts";

/** The tasks of a job that arrive on one connection share this object. */
export interface MachineJob {
  /** The server has authenticated this user. The name and the description are the user's own. */
  readonly user: string;
  readonly name: string;
  readonly isPrivate: boolean;
  readonly description: Uint8Array;
}

export interface MachineTask extends Resources {
  readonly job: MachineJob;
  readonly index: number;
  /** Whether a machine had it before, which may have stored a checkpoint. */
  readonly isRepeated: boolean;
  /** Whether it takes the machine's background threads. */
  readonly isBackground?: boolean | undefined;
  readonly input: Uint8Array;
}

/** A task that a machine has begun. */
export interface TaskRun {
  stop(): void;
  /** Undefined while its program is being loaded. */
  progress(): Omit<Extract<MachineMessage, { type: "running" }>, "task" | "type"> | undefined;
}

interface Result {
  readonly code: number;
  readonly output: Uint8Array;
  /** The time for which the task has run. */
  readonly micros: number;
  /** The code does not tell, because it also marks outputs that have attachments. */
  readonly isFailure?: boolean | undefined;
  /** Is called when the server needs the result no more. */
  readonly onStored?: (() => void) | undefined;
}

/** A refusal is the reason why this machine does not run the task's job. */
export type Outcome = Result | { readonly refusal: string };

export interface MachineSessionOptions {
  readonly offer: MachineOffer;
  /**
   * Runs a task within its time limit, and calls `done` once, when its threads are free again. Without an outcome, the
   * task returns to the scheduler.
   */
  run(task: MachineTask, done: (outcome?: Outcome) => void): TaskRun;
  /** Milliseconds of a monotonic clock. */
  now(): number;
  onDirectory?(): void;
}

interface Held {
  readonly id: number;
  readonly task: MachineTask;
  readonly receivedAt: number;
  run?: TaskRun;
  result?: Result;
}

/** A task that was sent ahead returns after this time, because the task before it was not as short as expected. */
const MAX_WAIT_MS = 1_000;
const PROGRESS_MS = 5_000;
const OFFERED = [...RESOURCES, "backgroundThreads"] as const;

/** The server refuses a message beyond its limits, and the machine would send it again on each connection. */
function withinLimits(result: Result): Result {
  const { code, output, micros } = result;
  const most = SCHEDULER_LIMITS.payloadBytes;
  if (output.length <= most) return { ...result, code: code >>> 0 };
  const message = `The task's output has ${output.length} bytes, but the limit is ${most}.`;
  return { code: OUTPUT_TOO_LARGE, output: new TextEncoder().encode(message), micros, isFailure: true };
}

/** A machine's side of the scheduler. It goes on without a connection, and keeps each result until the server has it. */
export class MachineSession {
  readonly #options: MachineSessionOptions;
  readonly #jobs = new Map<number, MachineJob>();
  readonly #held = new Map<number, Held>();
  readonly #waiting = new Set<Held>();
  /** Results wait here while many tasks do, so that they share a write and a commit. */
  readonly #unsent: Held[] = [];
  readonly #used = { ...NO_OFFER, backgroundThreads: 0 };
  #progressAt = 0;
  #isPaused = false;
  #offer: MachineOffer;
  #send: Send<MachineMessage> | undefined;

  constructor(options: MachineSessionOptions) {
    this.#options = options;
    this.#offer = options.offer;
  }

  /** What the running tasks occupy. */
  get used(): Offer & { readonly backgroundThreads: number } {
    return this.#used;
  }

  /** Those that wait or run, or whose results the server has not stored yet. */
  get tasks(): MachineTask[] {
    return [...this.#held.values()].map(({ task }) => task);
  }

  /** Tasks that have started go on, also if they no longer fit. */
  setOffer(offer: MachineOffer): void {
    if (OFFERED.every((resource) => offer[resource] === this.#offer[resource])) return;
    this.#offer = offer;
    this.#send?.({ type: "offer", ...offer });
  }

  /** The server gives the tasks of a paused machine to others, and still takes their results if it goes on first. */
  setPaused(isPaused: boolean): void {
    if (isPaused === this.#isPaused) return;
    this.#isPaused = isPaused;
    if (this.#send !== undefined) this.connect(this.#send);
  }

  /** Stops all tasks, and returns them to the scheduler. Results stay until the server has them. */
  releaseAll(): void {
    this.#flush();
    for (const held of this.#held.values()) {
      if (held.result !== undefined) continue;
      this.#return(held, { type: "release", task: held.id });
      held.run?.stop();
    }
  }

  connect(send: Send<MachineMessage>): void {
    this.#send = send;
    if (this.#isPaused) {
      this.#reportProgress();
      return;
    }
    this.#jobs.clear();
    send({ type: "hello", ...this.#offer, tasks: [...this.#held.keys()] });
    this.#unsent.length = 0;
    for (const held of this.#held.values()) this.#report(held);
  }

  disconnect(): void {
    this.#send = undefined;
  }

  receive(message: ToMachine, payload: Uint8Array): void {
    if (message.type === "job") this.#jobs.set(message.job, { ...message, description: payload });
    else if (message.type === "forget") this.#jobs.delete(message.job);
    else if (message.type === "directory") this.#options.onDirectory?.();
    else if (message.type === "drop") this.#drop(message.task);
    // A task of an unknown job was sent before the last `hello`, which has returned it.
    else if (this.#jobs.has(message.job)) {
      const id = message.task;
      const task = { ...message, job: this.#jobs.get(message.job) as MachineJob, input: payload };
      const held = { id, task, receivedAt: this.#options.now() };
      this.#held.set(id, held);
      this.#waiting.add(held);
    }
    this.#startTasks();
  }

  /** Sends results and progress, and returns the tasks that have waited too long. Call it a few times a second. */
  tick(): void {
    this.#flush();
    const now = this.#options.now();
    for (const held of this.#waiting) {
      if (now - held.receivedAt > MAX_WAIT_MS) this.#return(held, { type: "release", task: held.id });
    }
    this.#startTasks();
    if (now - this.#progressAt < PROGRESS_MS) return;
    this.#progressAt = now;
    this.#reportProgress();
  }

  #reportProgress(): void {
    if (this.#isPaused) {
      this.#send?.({ type: "paused", tasks: [...this.#held.keys()] });
      return;
    }
    for (const { id, run, result } of this.#held.values()) {
      const progress = result === undefined ? run?.progress() : undefined;
      if (progress !== undefined) this.#send?.({ type: "running", task: id, ...progress });
    }
  }

  #startTasks(): void {
    for (const held of this.#waiting) {
      const { task } = held;
      const used = this.#used;
      const { threads, memoryMib, gpus, isBackground } = task;
      const needs = {
        threads: isBackground ? 0 : threads,
        backgroundThreads: isBackground ? threads : 0,
        memoryMib,
        gpus,
      };
      const lacks = (resource: keyof MachineOffer): boolean =>
        needs[resource] > Math.max(0, (this.#offer[resource] ?? 0) - used[resource]);
      if (OFFERED.some(lacks)) return;
      this.#waiting.delete(held);
      for (const resource of OFFERED) used[resource] += needs[resource];
      held.run = this.#options.run(task, (outcome) => {
        for (const resource of OFFERED) used[resource] -= needs[resource];
        if (this.#held.get(held.id) === held) this.#finish(held, outcome);
        this.#startTasks();
      });
    }
  }

  #finish(held: Held, outcome: Outcome | undefined): void {
    if (outcome === undefined) this.#return(held, { type: "release", task: held.id });
    else if ("refusal" in outcome) {
      const reason = outcome.refusal.slice(0, SCHEDULER_LIMITS.reasonLength);
      this.#return(held, { type: "decline", task: held.id, reason });
    } else {
      held.result = withinLimits(outcome);
      if (this.#unsent.push(held) >= this.#waiting.size) this.#flush();
    }
  }

  #flush(): void {
    for (const held of this.#unsent.splice(0)) this.#report(held);
  }

  #report({ id, result }: Held): void {
    if (result === undefined) return;
    const { code, micros, isFailure, output } = result;
    this.#send?.({ type: "result", task: id, code, micros, isFailure }, output);
  }

  #return(held: Held, message: MachineMessage): void {
    this.#held.delete(held.id);
    this.#waiting.delete(held);
    this.#send?.(message);
  }

  #drop(id: number): void {
    const held = this.#held.get(id);
    if (held === undefined) return;
    this.#held.delete(id);
    this.#waiting.delete(held);
    if (held.result === undefined) held.run?.stop();
    else held.result.onStored?.();
  }
}
