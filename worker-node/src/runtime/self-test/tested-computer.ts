import { checkedShare, LEAST_CHECKED, stakeOf } from "../../strategy/trust.ts";
import type { Computed, Computes, Run } from "../computer.ts";
import { ComputerAround } from "../computer-around.ts";
import { isRepeatable, type Task } from "../execute.ts";
import type { Soundness } from "./soundness.ts";

/** A task is run twice only where its batch has this many times as long. */
const ROOM = 4;
/** The result of a task that takes this many seconds does not wait for its second run. */
const LONG_SECONDS = 2;

/** Runs batches as another one does, and lets no result through unless this machine has shown that it computes rightly. */
export class TestedComputer extends ComputerAround<{
  readonly computer: Computes;
  readonly soundness: Pick<Soundness, "confirm" | "require" | "requireNoFault">;
  /** In a trusted lab, a machine has from the start the trust that it must earn elsewhere. */
  readonly isTrusted?: () => boolean;
}> {
  /** Wei that the tasks since the start bring. */
  #credit = 0n;
  /** Part of a task that is still to be run twice. Broken memory does not watch which ones are: nothing has to be drawn. */
  #owed = 0;

  async run(run: Run): Promise<Computed> {
    const { computer, soundness } = this.parts;
    // Outputs that were lost are held against their commitment: even a machine that is not believed may try.
    if (run.tasks.every(({ urgent }) => urgent)) return computer.run(run);
    if (!run.tasks.every(isRepeatable)) return this.#runContainers(run);
    await soundness.require();
    const computed = await computer.run({ ...run, tasks: this.#marked(run) });
    await soundness.confirm();
    for (const { steps } of computed.outcomes) this.#credit += run.work?.pay(steps) ?? 0n;
    return computed;
  }

  /** The self-test is a WebAssembly program, so containers neither cause one nor wait for one. */
  async #runContainers(run: Run): Promise<Computed> {
    const { computer, soundness } = this.parts;
    soundness.requireNoFault();
    const computed = await computer.run(run);
    soundness.requireNoFault();
    return computed;
  }

  /** By the rule for those who compute for a worker, but a twentieth of that: the machine is its own. */
  #marked({ tasks, taskSeconds, work }: Run): readonly Task[] {
    if (work === undefined || ROOM * (taskSeconds ?? 0) > work.job.spec.commitTimeout) return tasks;
    const ofOthers = this.parts.isTrusted?.() ? LEAST_CHECKED : checkedShare(stakeOf(work.job.spec), this.#credit);
    const share = LEAST_CHECKED * ofOthers;
    const repeatsWhenIdle = (taskSeconds ?? Infinity) >= LONG_SECONDS;
    return tasks.map((task) => {
      this.#owed += share;
      if (this.#owed < 1) return task;
      this.#owed--;
      return { ...task, twice: true, repeatsWhenIdle };
    });
  }
}
