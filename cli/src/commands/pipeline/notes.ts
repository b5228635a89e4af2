import { duration } from "@conun/cli-kit/internal";
import type { LoadedProgram, PipelineOptions } from "@conun/sdk";
import { dataText } from "../../lab/plan.ts";
import { MARKET_WORDS, type Words } from "../../lab/words.ts";
import { type Output, pairs, type Row } from "../../output/output.ts";
import { confidenceRows, timeRows } from "../job/plan/plan-lines.ts";
import { showPreparing } from "../job/plan/preparing.ts";
import { describeEmptiness, describeSameness } from "../job/plan/warnings.ts";
import { describeRepost } from "../job/reposts.ts";
import { verificationText } from "../job/results/guarantee.ts";
import { workersText } from "../job/track/follow.ts";

const STAYING = "later steps start then. You do not need to wait: the same command resumes the pipeline";

/** Says of each step of a pipeline what it waits for. */
export class StepNotes implements Disposable {
  readonly #check: number | undefined;
  readonly #out: Output;
  readonly #programs: readonly LoadedProgram[];
  readonly #words: Words;
  readonly #warned = new Set<string>();
  readonly #preparing = new Map<number, ReturnType<typeof showPreparing>>();

  /** @param programs Of all steps. */
  constructor(out: Output, programs: readonly LoadedProgram[], check?: number, words = MARKET_WORDS) {
    this.#words = words;
    this.#out = out;
    this.#check = check;
    this.#programs = programs;
  }

  readonly hooks: Pick<PipelineOptions, "onPlanning" | "onPlanned" | "onRepost" | "onWarning"> = {
    onPlanning: (step) => {
      const shown = showPreparing(this.#out, this.#programs[step] as LoadedProgram, prefixOf(step));
      this.#preparing.set(step, shown);
      shown.measuring();
    },
    onPlanned: (step, estimate) => {
      const { guarantee, measured } = estimate;
      const { isLab } = this.#words;
      // The results of a lab's containers have no challenge window.
      const times = timeRows(estimate, STAYING).slice(0, isLab && guarantee?.kind === "pool" ? 1 : undefined);
      const data: Row = ["data", isLab ? dataText(guarantee?.isPrivate === true) : undefined];
      const rows = [...times, ...confidenceRows({ ...estimate, check: this.#check }), data];
      this.#out.note(pairs(rows).replace(/^/gm, prefixOf(step)));
      if (measured?.segments !== undefined) {
        const every = duration(Math.max(1, measured.segments.seconds));
        this.#out.note(`${prefixOf(step)}its tasks save a checkpoint every ${every}, and run while the budget lasts`);
      }
      if (guarantee?.kind === "pool" && !isLab) {
        this.#out.note(`${prefixOf(step)}${verificationText(guarantee, this.#check)} ${guarantee.privacy}`);
      }
      const doubt = describeEmptiness(estimate.measured) ?? describeSameness(estimate.measured);
      if (doubt !== undefined) this.#out.note(`warning: ${prefixOf(step)}${doubt}`);
      this.#preparing.get(step)?.storing();
    },
    onWarning: (step, text) => {
      const line = `warning: ${prefixOf(step)}${text}`;
      if (!this.#warned.has(line)) this.#out.note(line);
      this.#warned.add(line);
    },
    onRepost: (step, repost) =>
      this.#out.note(describeRepost(repost, this.#words).replace(/^(warning: )?/, `$1${prefixOf(step)}`)),
  };

  /** A job of a step stands on the chain. */
  posted(step: number): void {
    this.#preparing.get(step)?.[Symbol.dispose]();
    if (this.#preparing.delete(step)) this.#out.note(prefixOf(step) + workersText(this.#programs[step]?.bytes.length));
  }

  [Symbol.dispose](): void {
    for (const shown of this.#preparing.values()) shown[Symbol.dispose]();
  }
}

const prefixOf = (step: number): string => `step ${step + 1}: `;
