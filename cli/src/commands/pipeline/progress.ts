import type { Progress } from "@conun/sdk";
import type { LongRunState, PipelineProgress } from "@conun/sdk/internal";
import { MARKET_WORDS, type Words } from "../../lab/words.ts";
import { type Counts, progressText, shareOf } from "../job/track/follow.ts";
import { hasResult } from "../job/track/segments.ts";

/** How far the steps of a pipeline are, some of which run at the same time. */
export class StepsProgress {
  readonly #names: readonly string[];
  readonly #words: Words;
  readonly #running = new Map<number, Progress>();
  readonly #long = new Map<number, LongRunState>();
  readonly #over = new Set<number>();
  readonly #finalAt = new Map<number, number>();

  /** @param names Of all steps. */
  constructor(names: readonly string[], words = MARKET_WORDS) {
    this.#names = names;
    this.#words = words;
  }

  tell({ step, progress }: Pick<PipelineProgress, "step" | "progress">): void {
    const long = this.#long.get(step);
    this.#running.set(step, long === undefined ? progress : withSegments(progress, long));
  }

  /** A step's tasks run in segments, of which its job has only the first ones. */
  segments(step: number, state: LongRunState): void {
    this.#long.set(step, state);
    const progress = this.#running.get(step);
    if (progress !== undefined) this.tell({ step, progress });
  }

  /** A step has all its results. @param at Unix seconds by which they are final. */
  waitsUntil(step: number, at: number): void {
    this.#finalAt.set(step, at);
  }

  /** Whether all steps that run wait for a time that was named, and has not passed. */
  get isEndNamed(): boolean {
    const steps = [...this.#running].filter(([, { done }]) => !done);
    return steps.length > 0 && steps.every(([step]) => (this.#finalAt.get(step) ?? 0) > Date.now() / 1000);
  }

  end(step: number): void {
    this.#running.delete(step);
    this.#over.add(step);
  }

  /** The part of the pipeline that is over, from 0 to 1. */
  get share(): number {
    const running = [...this.#running.values()].reduce((sum, progress) => sum + shareOf(progress), 0);
    return (this.#over.size + running) / this.#names.length;
  }

  /** What runs, in one line. */
  get text(): string {
    const steps = [...this.#running.keys()].sort((a, b) => a - b);
    const numbers = steps.map((step) => step + 1).join(" and ");
    const which = steps.length === 1 ? `step ${numbers}` : `steps ${numbers}`;
    const names = steps.map((step) => this.#names[step]).join(" and ");
    const segments = steps.reduce((sum, step) => sum + (this.#long.get(step)?.segments ?? 0), 0);
    const work = segments === 0 ? "" : `segment ${segments}, `;
    return `${which} of ${this.#names.length}, ${names}: ${work}${progressText(added([...this.#running.values()]), this.#words)}`;
  }
}

function withSegments(first: Progress, { tasks, spent, status }: LongRunState): Progress {
  const ended = tasks.filter(hasResult);
  const settled = ended.filter(({ final }) => final).length;
  return { ...first, settled, revealed: ended.length - settled, spent, done: status !== "running" };
}

function added(all: readonly Counts[]): Counts {
  const sum = { settled: 0, tasks: 0, revealed: 0, refunded: 0, spent: 0n };
  for (const one of all) {
    sum.settled += one.settled;
    sum.tasks += one.tasks;
    sum.revealed += one.revealed;
    sum.refunded += one.refunded;
    sum.spent += one.spent;
  }
  return sum;
}
