/** Shows the results of a scheduler's job as they arrive. */
import type { ScheduledResult } from "@conun/sdk/internal/streams";
import type { Context } from "../../../globals.ts";
import { LAB_WORDS } from "../../../lab/words.ts";
import { type ProgressBar, waitingBar } from "../../../output/progress.ts";
import { quotedEnd } from "../../../output/words.ts";
import { NAMED_TASKS } from "../results/origins.ts";
import { outcome } from "../results/results.ts";

/** A log gets a line for each such part of the job. */
const LOGGED_PARTS = 10;

export class ArrivalScreen implements Disposable {
  results = 0;
  readonly #out: Context["out"];
  readonly #tasks: number;
  readonly #namedFailures: number;
  readonly #bar: ProgressBar;
  #computed = 0;
  #failures = 0;
  #part = -1;
  #isOver = false;

  constructor({ out }: Context, tasks: number, showsFailures: boolean) {
    this.#namedFailures = showsFailures ? NAMED_TASKS : 0;
    this.#out = out;
    this.#tasks = tasks;
    this.#bar = waitingBar(out, () => false);
  }

  /** Shows a download in place of the job's progress. */
  readonly transferring = (text: string, share: number): void => this.#bar.tell(share, text, true);

  readonly showComputed = (count: number): void => {
    this.#computed = count;
    this.draw();
  };

  show(result: ScheduledResult): void {
    this.results++;
    if (outcome(result) !== "ok") this.#noteFailure(result);
    this.draw();
  }

  [Symbol.dispose](): void {
    this.#isOver = true;
    this.#bar.end();
  }

  draw(): void {
    if (this.#isOver) return;
    const unchecked = Math.max(0, this.#computed - this.results);
    const share = (this.results + unchecked) / this.#tasks;
    const part = Math.floor(share * LOGGED_PARTS);
    const failed = this.#failures === 0 ? "" : `, ${this.#failures} failed`;
    const waiting = unchecked === 0 ? "" : `, ${unchecked} waiting for checks`;
    const isRepeated = part === this.#part && this.results < this.#tasks;
    this.#bar.tell(share, `${this.results}/${this.#tasks} results in${failed}${waiting}`, isRepeated);
    this.#part = part;
  }

  #noteFailure(result: ScheduledResult): void {
    if (++this.#failures > this.#namedFailures) return;
    const { index, machine, log } = result;
    const end = this.#failures === 1 && log?.length ? `; ${quotedEnd(log)}` : "";
    this.#out.note(`task ${index} failed on ${machine} (${LAB_WORDS.ending(outcome(result))})${end}`);
  }
}
