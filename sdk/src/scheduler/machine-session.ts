import {
  type MachineMessage,
  OUTPUT_TOO_LARGE,
  type Resources,
  SCHEDULER_LIMITS,
  type Send,
  type ToMachine,
} from "./messages.ts";

export interface MachineTask extends Resources {
  readonly index: number;
  readonly description: Uint8Array;
  readonly input: Uint8Array;
}

export interface Outcome {
  readonly code: number;
  readonly output: Uint8Array;
}

export interface MachineSessionOptions {
  readonly threads: number;
  /**
   * Runs a task within its time limit, and calls `done` once, when its threads are free again. Without an outcome, the
   * task returns to the scheduler.
   *
   * @returns A function that stops the task.
   */
  run(task: MachineTask, done: (outcome?: Outcome) => void): () => void;
  /** Milliseconds of a monotonic clock. */
  now(): number;
}

interface Held {
  readonly id: number;
  readonly task: MachineTask;
  readonly receivedAt: number;
  stop?: () => void;
  result?: Outcome & { readonly micros: number };
}

/** A task that was sent ahead returns after this time, because the task before it was not as short as expected. */
const MAX_WAIT_MS = 1_000;

/** The server refuses a message beyond its limits, and the machine would send it again on each connection. */
function withinLimits({ code, output }: Outcome): Outcome {
  const most = SCHEDULER_LIMITS.payloadBytes;
  if (output.length <= most) return { code: code >>> 0, output };
  const message = `The task's output has ${output.length} bytes, but the limit is ${most}.`;
  return { code: OUTPUT_TOO_LARGE, output: new TextEncoder().encode(message) };
}

/** A machine's side of the scheduler. It goes on without a connection, and keeps each result until the server has it. */
export class MachineSession {
  readonly #options: MachineSessionOptions;
  readonly #descriptions = new Map<number, Uint8Array>();
  readonly #held = new Map<number, Held>();
  readonly #waiting = new Set<Held>();
  #freeThreads: number;
  #send: Send<MachineMessage> | undefined;

  constructor(options: MachineSessionOptions) {
    this.#options = options;
    this.#freeThreads = options.threads;
  }

  connect(send: Send<MachineMessage>): void {
    this.#send = send;
    this.#descriptions.clear();
    send({ type: "hello", threads: this.#options.threads, tasks: [...this.#held.keys()] });
    for (const held of this.#held.values()) this.#report(held);
  }

  disconnect(): void {
    this.#send = undefined;
  }

  receive(message: ToMachine, payload: Uint8Array): void {
    if (message.type === "job") this.#descriptions.set(message.job, payload);
    else if (message.type === "forget") this.#descriptions.delete(message.job);
    else if (message.type === "drop") this.#drop(message.task);
    else {
      const { task: id, job, index, threads, seconds } = message;
      const description = this.#descriptions.get(job) as Uint8Array;
      const task = { index, threads, seconds, description, input: payload };
      const held = { id, task, receivedAt: this.#options.now() };
      this.#held.set(id, held);
      this.#waiting.add(held);
    }
    this.#startTasks();
  }

  /** Returns the tasks that have waited too long. Call it a few times a second. */
  tick(): void {
    const now = this.#options.now();
    for (const held of this.#waiting) if (now - held.receivedAt > MAX_WAIT_MS) this.#release(held, false);
    this.#startTasks();
  }

  #startTasks(): void {
    for (const held of this.#waiting) {
      if (held.task.threads > this.#freeThreads) return;
      this.#waiting.delete(held);
      this.#freeThreads -= held.task.threads;
      const startedAt = this.#options.now();
      held.stop = this.#options.run(held.task, (outcome) => {
        this.#freeThreads += held.task.threads;
        if (this.#held.get(held.id) === held) this.#finish(held, outcome, startedAt);
        this.#startTasks();
      });
    }
  }

  #finish(held: Held, outcome: Outcome | undefined, startedAt: number): void {
    if (outcome === undefined) {
      this.#release(held, true);
      return;
    }
    held.result = { ...withinLimits(outcome), micros: Math.ceil((this.#options.now() - startedAt) * 1000) };
    this.#report(held);
  }

  #report({ id, result }: Held): void {
    if (result === undefined) return;
    this.#send?.({ type: "result", task: id, code: result.code, micros: result.micros }, result.output);
  }

  #release(held: Held, hasFailed: boolean): void {
    this.#held.delete(held.id);
    this.#waiting.delete(held);
    this.#send?.({ type: "release", task: held.id, hasFailed });
  }

  #drop(id: number): void {
    const held = this.#held.get(id);
    if (held === undefined) return;
    this.#held.delete(id);
    this.#waiting.delete(held);
    if (held.result === undefined) held.stop?.();
  }
}
