import type { MeasuringProgress } from "@conun/sdk/internal";
import type { Context } from "../../../globals.ts";
import { progressBar } from "../../../output/progress.ts";

/** Milliseconds between lines where nobody watches. */
const LINE_EVERY = 5_000;
/** Steps from which on running tasks here takes long: a second or two. */
export const LONG_STEPS = 2_000_000_000n;

/** Seconds within which a job that may be posted early usually is. */
const EARLY_SECONDS = 4;
/** Seconds within which a job with a budget usually turns to checkpoints. */
const LONG_SECONDS = 10;

/**
 * Says why nothing is posted yet while a long task is run here, when that ends at the latest, and how long it has taken.
 *
 * @param mayPostEarly If so, nothing is said for the first seconds.
 */
export function showMeasuring(
  { out }: Pick<Context, "out">,
  mayPostEarly = false,
  { budget, checkpoints }: { readonly budget?: bigint | undefined; readonly checkpoints?: unknown } = {},
): (progress: MeasuringProgress) => void {
  const quietSeconds = budget !== undefined && checkpoints !== false ? LONG_SECONDS : mayPostEarly ? EARLY_SECONDS : 0;
  let isShown = false;
  const bar = progressBar(out, LINE_EVERY);
  return ({ task, seconds, mostSteps, isOver }) => {
    if (isOver) {
      if (isShown && !out.live)
        out.note(`task ${task} has been running locally for ${Math.round(seconds)} s`, "status");
      isShown = false;
      return bar.end();
    }
    if (isShown) return bar.tell(0, `measuring task ${task}: ${Math.round(seconds)} s`);
    if (seconds < quietSeconds) return;
    isShown = true;
    const bound = `at most ${mostSteps.toLocaleString("en")} steps`;
    out.note(
      `task ${task} is slow: running it locally to completion to estimate the price, ${bound}; press Ctrl-C to stop`,
      "status",
    );
  };
}
