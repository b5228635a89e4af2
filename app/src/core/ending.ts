import { differenceKind } from "@conun/vm/internal";
import { differenceWords } from "../text/differences.ts";
import { jobWords as t } from "../text/job.ts";
import type { Output } from "./outputs.ts";

const TRAPS = [
  "unreachable",
  "outOfSteps",
  "stackOverflow",
  "outputLimit",
  "memoryLimit",
  "timeLimit",
  "processLimit",
  "diskLimit",
  "unreturnable",
  "undelivered",
  "fault",
] as const;

/** Why the sandbox ended a task with this exit code, and the remedy; undefined for any other code. */
export function differenceOf(exitCode: number): string | undefined {
  const kind = differenceKind(exitCode);
  return kind && differenceWords[kind];
}

/** How a task ended, where it did not end well. */
export function endingOf({ ending, code, trap }: Output): string | undefined {
  if (ending === "well") return undefined;
  if (ending === "code") return differenceOf(code) ?? t.endedCode(code);
  const known = TRAPS.find((one) => one === trap);
  return t.endedTrap(known === undefined ? String(code) : t[known]);
}
