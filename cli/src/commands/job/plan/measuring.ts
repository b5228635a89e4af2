import type { MeasuringProgress } from "@conun/sdk";
import type { Context } from "../../../globals.ts";
import { progressBar } from "../../../output/progress.ts";

/** Milliseconds between lines where nobody watches. */
const LINE_EVERY = 5_000;
/** Steps from which on running tasks here takes long: a second or two. */
export const LONG_STEPS = 2_000_000_000n;

/** Says why nothing is posted yet while a long task is run here, when that ends at the latest, and how long it has taken. */
export function showMeasuring({ out }: Pick<Context, "out">): (progress: MeasuringProgress) => void {
  const bar = progressBar(out, LINE_EVERY);
  return ({ task, seconds, mostSteps, isOver }) => {
    if (isOver) {
      if (!out.live) out.note(`task ${task} has been running locally for ${Math.round(seconds)} s`);
      return bar.end();
    }
    if (seconds > 0) return bar.tell(0, `measuring task ${task}: ${Math.round(seconds)} s`);
    const bound = `at most ${mostSteps.toLocaleString("en")} steps`;
    out.note(
      `task ${task} is slow: running it locally to completion to estimate the price, ${bound}; press Ctrl-C to stop`,
    );
  };
}
