/** The options for comparing runs of a task, and the comparisons that read no output. */
import { equalBytes } from "@conun/vm/internal";
import { failure } from "../../errors/failure.ts";
import type { TaskResult } from "../track/outputs.ts";
import { arePatterns, PATTERNS_EXPECTED } from "./ignored-files.ts";
import type { CheckOptions } from "./options.ts";

/** Different processors change float32 results by about 1e-6, and by 3e-5 after a hundred training steps. */
export const DEFAULT_TOLERANCE = 1e-4;

type Ended = Pick<TaskResult, "kind" | "code" | "output">;
type Billed = Ended & Pick<TaskResult, "steps">;

export const hasFailed = ({ kind, code }: Pick<Ended, "kind" | "code">): boolean => kind !== "halted" || code !== 0;

/** @throws ConunError `ARGUMENT_INVALID` */
export function requireComparison({
  tolerance,
  compareIgnore = "",
}: Pick<CheckOptions, "tolerance" | "compareIgnore">): void {
  if (!arePatterns(compareIgnore)) {
    throw failure("ARGUMENT_INVALID", `compareIgnore: give a string of ${PATTERNS_EXPECTED}.`);
  }
  if (tolerance === undefined || (tolerance >= 0 && tolerance < 1)) return;
  throw failure("ARGUMENT_INVALID", `tolerance: ${tolerance} is not a number from 0 to below 1.`);
}

/** Whether two runs of a deterministic program agree: also in their steps, which are billed, and in a failed task's output. */
export const areIdentical = (a: Billed, b: Billed): boolean =>
  a.kind === b.kind && a.code === b.code && a.steps === b.steps && equalBytes(a.output, b.output);
