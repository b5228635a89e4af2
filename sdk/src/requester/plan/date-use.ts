/** Refuses a program whose result follows today's date, which the sandbox does not know. See docs/reference/programs.md. */
import { inputRegion, type TaskResult, taskSeed } from "@conun/vm";
import { DIFFERENCES, withClockStart, withMovableClock } from "@conun/vm/internal";
import { failure } from "../../errors/failure.ts";
import { isClockless } from "../../scripts/clockless.ts";
import type { TriedTask } from "../local/measure.ts";
import type { TaskRuntime } from "../local/runtime.ts";
import { isOutOfSteps, SHORT_STEPS, unlessUnable } from "../local/short-run.ts";
import type { EstimateOptions } from "../options.ts";
import { changedParts, ERAS, isNear, partsOf } from "./dated-outputs.ts";
import type { SizedTask } from "./inputs.ts";
import { PYTHON_CLIENT } from "./measuring.ts";
import { planSpace } from "./plan.ts";
import type { LoadedProgram } from "./program.ts";

/**
 * Seconds added to both eras. They reach far enough to move the first number of a linear generator, but stay within the
 * day. A coin that is seeded from the clock passes for a date in one case of 30,000.
 */
const SMALL_SHIFTS = [1, 79_199, 67, 41_077, 3_607, 59_021, 20_011];
/** Steps after which no further task is checked. */
const ENOUGH_STEPS = 50_000_000n;

type RunAt = (start: number) => Promise<TaskResult | undefined>;

/**
 * Runs short tasks of a trial again with another wall clock, unless `trial` is false.
 *
 * @throws ConunError `PROGRAM_REFUSED`; the signal's reason.
 */
export async function requireNoDateUse(
  { bytes, name, pinned }: LoadedProgram,
  tasks: readonly SizedTask[],
  results: readonly TriedTask[],
  options: EstimateOptions,
  runtime: TaskRuntime,
): Promise<void> {
  // The Python client compares its tasks with native calls, which know the real date.
  if (options.trial === false || name === PYTHON_CLIENT.script || isClockless(bytes)) return;
  const program = withMovableClock(pinned);
  if (program === undefined) return;
  const { pages, outputBytes } = planSpace(options);
  const limits = { steps: 2n * SHORT_STEPS, pages: Number(pages), outputBytes: Number(outputBytes) };
  let steps = 0n;
  for (const { index, task } of tasks) {
    const tried = results.find((result) => result.task === index);
    if (tried?.kind !== "halted" || tried.code !== 0) continue;
    const { stdin, args = [], seed = taskSeed(index) } = typeof task === "function" ? await task() : task;
    const region = inputRegion({ stdin, args, seed });
    const runAt: RunAt = async (start) => {
      const run = { program, region: withClockStart(region, start), limits, isProbe: true, signal: options.signal };
      const result = await unlessUnable(() => runtime.run(run));
      if (result === undefined || isOutOfSteps(result)) return undefined;
      steps += result.kind === "halted" ? result.steps : tried.steps; // a fault is billed at the limit
      return result;
    };
    if (await followsDate(tried, runAt)) throw refusal(index);
    if (steps >= ENOUGH_STEPS) return;
  }
}

/** Whether some part of the output changes with the decade, and hardly within a day. A seed changes it either way. */
async function followsDate(tried: TriedTask, runAt: RunAt): Promise<boolean> {
  const late = await runAt(ERAS.late);
  if (late === undefined || isSame(late, tried)) return false;
  const early = await runAt(ERAS.early);
  if (early === undefined) return false;
  let changes = changedParts(partsOf(early), partsOf(late));
  for (const shift of SMALL_SHIFTS) {
    for (const [era, other] of [["early", "late"] as const, ["late", "early"] as const]) {
      const shifted = changes.length > 0 ? await runAt(ERAS[era] + shift) : undefined;
      if (shifted === undefined) return false;
      const parts = partsOf(shifted);
      changes = changes.filter((change) => isNear(parts[change.place] ?? [], change[era], change[other]));
    }
  }
  return changes.length > 0;
}

const isSame = (one: TaskResult, { kind, code, output }: TriedTask): boolean =>
  one.kind === kind &&
  one.code === code &&
  one.output.length === output.length &&
  one.output.every((byte, at) => byte === output[at]);

function refusal(task: number): Error {
  const { cause, remedy } = DIFFERENCES.date;
  const message = `Task ${task} gives another result when the clock shows another year. ${cause}`;
  const hint = `${remedy} If the result is right in any year, add --allow-failures (trial: false).`;
  return failure("PROGRAM_REFUSED", message, { hint, details: { task, difference: "date" } });
}
