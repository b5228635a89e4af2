import PQueue from "p-queue";
import { Component } from "../component.ts";
import type { RunGate } from "../idle/gate.ts";
import type { Execute, Task } from "../runtime/execute.ts";
import { MAX_REPLAYED_STEPS } from "../runtime/execute.ts";
import { HandedBack, type Place, type Timed } from "./dispatcher.ts";
import { OWN } from "./status.ts";

interface LocalPlaceParts {
  readonly execute: Execute;
  /** Runs a task on the interpreter. */
  readonly interpret: Execute;
  readonly cores: number;
  readonly gate: Pick<RunGate, "hold" | "workingMs">;
}

/** The hub's own cores, one machine among the others. */
export class LocalPlace extends Component<LocalPlaceParts> implements Place {
  readonly who = OWN;
  readonly #checks = new PQueue({ concurrency: this.parts.cores });
  /** What is in hand beyond the cores waits here, so that it is known how long a task takes. */
  readonly #tasks = new PQueue({ concurrency: this.parts.cores });
  readonly #inHand = new Set<AbortController>();
  #running = 0;

  /** Tasks that run now. */
  get running(): number {
    return this.#running;
  }

  /** Its cores, free or not. */
  get size(): number {
    return this.parts.cores;
  }

  get cores(): number {
    return this.parts.gate.hold === undefined ? this.size : 0;
  }

  async run(task: Task, signal: AbortSignal): Promise<Timed> {
    const { execute, gate } = this.parts;
    const back = new AbortController();
    const either = AbortSignal.any([signal, back.signal]);
    this.#inHand.add(back);
    try {
      return await this.#tasks.add(() => {
        either.throwIfAborted();
        return this.#time(execute, task, either, gate.workingMs);
      });
    } finally {
      this.#inHand.delete(back);
    }
  }

  /** Stops the tasks in hand, so that other machines get them. */
  handBack(): void {
    for (const back of this.#inHand) back.abort(new HandedBack("the coordinator's machine is in use"));
  }

  /** Runs a task whatever this machine's rules say: stake depends on it, and no other machine can. */
  check(task: Task, signal: AbortSignal): Promise<Timed> {
    return this.#urgently(this.parts.execute, task, signal);
  }

  /** The same in another way, where the task is short enough for the interpreter. */
  replay(task: Task, signal: AbortSignal, steps: bigint): Promise<Timed> {
    const { execute, interpret } = this.parts;
    return this.#urgently(steps > MAX_REPLAYED_STEPS ? execute : interpret, task, signal);
  }

  #urgently(execute: Execute, task: Task, signal: AbortSignal): Promise<Timed> {
    return this.#checks.add(() => this.#time(execute, { ...task, urgent: true }, signal, () => performance.now()));
  }

  async #time(execute: Execute, task: Task, signal: AbortSignal, clock: () => number): Promise<Timed> {
    const began = clock();
    this.#running++;
    try {
      const outcome = await execute(task, signal);
      return { outcome, seconds: Math.max(0, clock() - began) / 1000 };
    } finally {
      this.#running--;
    }
  }
}
