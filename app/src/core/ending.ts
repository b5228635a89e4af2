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

/** How a task ended, where it did not end well. */
export function endingOf({ ending, code, trap }: Output): string | undefined {
  if (ending === "well") return undefined;
  if (ending === "code") return t.endedCode(code);
  const known = TRAPS.find((one) => one === trap);
  return t.endedTrap(known === undefined ? String(code) : t[known]);
}
