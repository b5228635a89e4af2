import PQueue from "p-queue";
import { Component } from "../component.ts";
import { type Execute, isSame, type Outcome } from "../runtime/execute.ts";
import type { Lent } from "./offers.ts";
import { checkedShare, draw as drawFairly, stakeOf } from "./trust.ts";

/** What a phone says a task's outcome is. */
export interface Told extends Lent {
  readonly outcome: Outcome;
}

/** A phone said what is not so. */
export interface Lie {
  readonly job: string;
  readonly task: bigint;
}

interface JudgeParts {
  readonly execute: Execute;
  /** Tasks that are computed again at a time. */
  readonly cores: number;
  /** Gives a number from 0 to 1 that no phone can foresee. */
  readonly draw?: (() => number) | undefined;
}

/** Computes a sample of what phones say again. What is drawn nobody knows before the answers are there. */
export class Judge extends Component<JudgeParts> {
  readonly #queue: PQueue;

  constructor(parts: JudgeParts) {
    super(parts);
    this.#queue = new PQueue({ concurrency: parts.cores });
  }

  /**
   * Lets answers of a phone through, unless one of them is found to be wrong: then none of them is.
   *
   * @param credit See {@link checkedShare}.
   * @returns The lie.
   */
  async judge(phone: string, credit: bigint, told: readonly Told[]): Promise<Lie | undefined> {
    const { draw = drawFairly } = this.parts;
    const isChecked = ({ offer, slot }: Told) => slot.begun || draw() < checkedShare(stakeOf(offer.job.spec), credit);
    const { checked = [], rest = [] } = Object.groupBy(told, (one) => (isChecked(one) ? "checked" : "rest"));
    const verdicts = await Promise.all(checked.map(async (one) => [one, await this.#check(one)] as const));
    const wrong = verdicts.find(([, verdict]) => verdict === "wrong")?.[0];
    if (wrong !== undefined) return { job: wrong.offer.job.id, task: wrong.slot.task.index };
    for (const [{ slot }, verdict] of verdicts) if (verdict === "right") slot.confirm(phone);
    // Where this machine could not look, nothing is taken on trust.
    if (verdicts.some(([, verdict]) => verdict === "unknown")) return undefined;
    for (const { offer, slot, outcome } of rest) if (slot.pass(phone, outcome)) offer.onPassed();
    return undefined;
  }

  async #check({ offer: { signal }, slot, outcome }: Told): Promise<"right" | "wrong" | "unknown" | "over"> {
    const { execute } = this.parts;
    try {
      const run = () => this.#queue.add(() => execute(slot.task, signal));
      return isSame(await slot.compute(run), outcome) ? "right" : "wrong";
    } catch {
      return signal.aborted ? "over" : "unknown";
    }
  }
}
