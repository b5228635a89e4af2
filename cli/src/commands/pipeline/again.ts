import type { GoneOutputs } from "@conun/sdk/internal";
import type { Context } from "../../globals.ts";
import { wordsFor } from "../../lab/words.ts";
import { count } from "../../output/output.ts";
import { confirmSpending } from "../job/plan/confirm.ts";

/** Tells which outputs are gone, and asks whether their tasks may run again: one question at a time. */
export class AgainQuestions {
  readonly #context: Context;
  readonly #names: readonly string[];
  readonly #budget: bigint;
  #last: Promise<void> = Promise.resolve();
  #open = 0;

  /** @param names Of all steps. */
  constructor(context: Context, names: readonly string[], budget: bigint) {
    this.#context = context;
    this.#names = names;
    this.#budget = budget;
  }

  /** Whether an answer is waited for. */
  get isOpen(): boolean {
    return this.#open > 0;
  }

  /** @throws CliError as `confirmSpending`. */
  ask(gone: GoneOutputs): Promise<void> {
    this.#open++;
    this.#last = this.#last.then(() => this.#ask(gone));
    return this.#last;
  }

  async #ask({ step, job, tasks, paid }: GoneOutputs): Promise<void> {
    const words = wordsFor(this.#context);
    const which = `the outputs of ${tasks} of its ${count(Number(job.spec.taskCount), "task")}`;
    const what = `step ${step + 1}, ${this.#names[step]}: ${which} are needed but no longer in storage`;
    this.#context.out.note(`${what}; running these again costs about ${words.amount(paid)}`);
    const question = `Run ${count(tasks, "task")} again, within the budget of ${words.exact(this.#budget)}?`;
    await confirmSpending(this.#context, question);
    this.#open--;
  }
}
