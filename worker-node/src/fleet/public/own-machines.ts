import { Component } from "../../component.ts";
import { workerError } from "../../errors.ts";
import type { Computes } from "../../runtime/computer.ts";
import { isSame, type Outcome, type Task, taskText } from "../../runtime/execute.ts";
import type { Timed } from "../dispatcher.ts";

/** Recomputes tasks on the machines that a public coordinator trusts: its own, and those of its private fleet. */
export class OwnMachines extends Component<{ readonly computer: Pick<Computes, "run"> }> {
  #unfinished = 0;

  /** Tasks that run or wait here. */
  get unfinished(): number {
    return this.#unfinished;
  }

  async compute(task: Task, signal: AbortSignal): Promise<Timed> {
    this.#unfinished++;
    try {
      const { outcomes, coreSeconds } = await this.parts.computer.run({ tasks: [task], signal });
      return { outcome: outcomes[0] as Outcome, seconds: coreSeconds };
    } finally {
      this.#unfinished--;
    }
  }

  /**
   * The right outcome of a task. A node loses its earnings on this evidence, so two machines or two runs must agree on it.
   *
   * @param wasAnswered Whether a node has given this outcome.
   * @throws WorkerError `HOST_FAILURE` if two runs differ.
   */
  async decide(task: Task, wasAnswered: (truth: Outcome) => boolean, signal: AbortSignal): Promise<Timed> {
    const first = await this.compute(task, signal);
    if (wasAnswered(first.outcome) || isSame(first.outcome, (await this.compute(task, signal)).outcome)) return first;
    throw workerError("HOST_FAILURE", `Two runs of ${taskText(task)} on the coordinator's own machines differ.`);
  }
}
