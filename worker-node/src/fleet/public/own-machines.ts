import { workerError } from "../../errors.ts";
import type { Computed, Computes, Run } from "../../runtime/computer.ts";
import { ComputerAround } from "../../runtime/computer-around.ts";
import { isSame, type Outcome, type Task, taskText } from "../../runtime/execute.ts";
import type { Timed } from "../dispatcher.ts";

/** The machines that a public coordinator trusts: its own, and those of its private fleet. */
export class OwnMachines extends ComputerAround<{ readonly computer: Computes }> {
  /** Called when a task has ended. */
  onFree: (() => void) | undefined;
  #inHand = 0;

  /** Tasks that run or wait here, apart from those that only use idle cores. */
  get inHand(): number {
    return this.#inHand;
  }

  async run(run: Run): Promise<Computed> {
    const count = run.idle ? 0 : run.tasks.length;
    this.#inHand += count;
    try {
      return await this.parts.computer.run(run);
    } finally {
      this.#inHand -= count;
      this.onFree?.();
    }
  }

  async compute(task: Task, signal: AbortSignal): Promise<Timed> {
    const { outcomes, coreSeconds } = await this.run({ tasks: [task], signal });
    return { outcome: outcomes[0] as Outcome, seconds: coreSeconds };
  }

  /**
   * Recomputes a node's task. A mismatch costs the node its earnings, so it takes two runs that agree.
   *
   * @throws WorkerError `HOST_FAILURE` if they differ.
   */
  async verify(
    task: Task,
    matches: (truth: Outcome) => boolean,
    signal: AbortSignal,
  ): Promise<Timed & { readonly isRight: boolean }> {
    const first = await this.compute(task, signal);
    if (matches(first.outcome)) return { ...first, isRight: true };
    const second = await this.compute(task, signal);
    if (isSame(first.outcome, second.outcome)) return { ...first, isRight: false };
    throw workerError("HOST_FAILURE", `Two runs of ${taskText(task)} on the coordinator's own machines differ.`);
  }
}
