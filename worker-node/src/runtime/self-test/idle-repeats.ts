import { Component } from "../../component.ts";
import { type Execute, isSame, type Outcome, type Task, taskText } from "../execute.ts";
import type { Soundness } from "./soundness.ts";

/** A core counts as idle once no task has ended for this long: the next batch comes sooner. */
const GRACE_MS = 2_000;

interface IdleRepeatsParts {
  readonly execute: Execute;
  readonly cores: number;
  readonly soundness: Pick<Soundness, "fail">;
  readonly signal: AbortSignal;
}

/**
 * Repeats long tasks on an idle core, so that their results do not wait; paid work interrupts that. A machine that is never idle
 * falls behind by one task more than it has cores, and from then on repeats them at once, like short ones.
 */
export class IdleRepeats extends Component<IdleRepeatsParts> {
  readonly #owed: { readonly task: Task; readonly outcome: Outcome }[] = [];
  #running = 0;
  #repeat: AbortController | undefined;
  #timer: NodeJS.Timeout | undefined;

  readonly execute: Execute = async (task, signal) => {
    const { cores, execute } = this.parts;
    if (task.spare) return execute(task, signal);
    const isDeferred = task.repeatsWhenIdle === true && this.#owed.length <= cores;
    const { twice: _, repeatsWhenIdle: __, ...once } = task;
    if (++this.#running >= cores) this.#repeat?.abort();
    try {
      const outcome = await execute(isDeferred ? once : task, signal);
      if (isDeferred) this.#owed.push({ task: once, outcome });
      return outcome;
    } finally {
      this.#running--;
      this.#schedule();
    }
  };

  #schedule(): void {
    clearTimeout(this.#timer);
    if (this.#owed.length > 0) this.#timer = setTimeout(() => void this.#repeatOne(), GRACE_MS).unref();
  }

  async #repeatOne(): Promise<void> {
    const { cores, execute, signal, soundness } = this.parts;
    const [first] = this.#owed;
    if (first === undefined || this.#repeat !== undefined || this.#running >= cores || signal.aborted) return;
    this.#repeat = new AbortController();
    const stop = AbortSignal.any([signal, this.#repeat.signal]);
    try {
      if (!isSame(first.outcome, await execute(first.task, stop))) soundness.fail(taskText(first.task));
      this.#owed.shift();
    } catch {
      // Unless it was interrupted, its program is gone or it cannot run: neither says anything about the machine.
      if (!stop.aborted) this.#owed.shift();
    }
    this.#repeat = undefined;
    this.#schedule();
  }
}
