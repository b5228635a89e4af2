import type { Outcome, Task } from "../../../worker-node/src/runtime/execute.ts";

/** What colluding nodes know together, in all fleets. A task's index identifies it in the whole network. */
export class Coalition {
  readonly #answers = new Map<bigint, Outcome>();
  forgeries = 0;
  /** Wei, for challenging its own forgeries. */
  rewards = 0n;

  /** An answer that one of its nodes has given. */
  known({ index }: Task): Outcome | undefined {
    return this.#answers.get(index);
  }

  learn({ index }: Task, outcome: Outcome): void {
    if (!this.#answers.has(index)) this.#answers.set(index, outcome);
  }

  forget(tasks: readonly Task[]): void {
    for (const { index } of tasks) this.#answers.delete(index);
  }
}
