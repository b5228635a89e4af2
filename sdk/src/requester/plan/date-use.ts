/** Whether a task's result follows today's date, which the sandbox does not know. See docs/reference/programs.md. */
import { changesOf, type Era, type Eras, type Outcome, PRECISION_LOSS } from "./dated-outputs.ts";

/**
 * Seconds added to an era. They reach far enough to move the first number of a linear generator, but stay within the
 * day. A coin that is seeded from the clock passes for a date in one case of 15,000.
 */
const SMALL_SHIFTS = [1, 79_199, 67, 41_077, 3_607, 59_021, 20_011];

/** Runs the task with a clock that starts at a Unix time. Gives nothing if it does not end, or this machine cannot run it. */
export type RunAt = (start: number) => Promise<Outcome | undefined>;

/**
 * Whether some part of the output changes with the decade, and hardly within a day. A seed changes it either way.
 *
 * @param outcomes What the task gives with the sandbox's clock and with today's. They differ.
 * @param threads How many runs may go on at once.
 */
export async function followsDate(
  { own, today }: Readonly<Record<"own" | "today", Outcome>>,
  eras: Eras,
  runAt: RunAt,
  threads: number,
): Promise<boolean> {
  const early = await runAt(eras.early);
  if (early === undefined) return false;
  let changes = changesOf({ own, early, today }, eras);
  if (changes.some(({ isRounding }) => isRounding !== undefined)) {
    const [before, after] = await Promise.all([runAt(PRECISION_LOSS.before), runAt(PRECISION_LOSS.after)]);
    changes = changes.filter(({ isRounding }) => !(before && after && isRounding?.(before, after)));
  }
  let waiting = SMALL_SHIFTS.flatMap((seconds) =>
    (["early", "own", "today"] as const).map((era) => ({ era, seconds })),
  );
  const isOpen = (era: Era): boolean => changes.some((change) => change.eras.includes(era));
  while (changes.length > 0 && waiting.length > 0) {
    const runs = waiting.filter(({ era }) => isOpen(era));
    waiting = runs.splice(threads);
    await Promise.all(
      runs.map(async ({ era, seconds }) => {
        const shifted = await runAt(eras[era] + seconds);
        changes = changes.filter((change) => !change.eras.includes(era) || (shifted && change.holds(era, shifted)));
      }),
    );
  }
  return changes.length > 0;
}
