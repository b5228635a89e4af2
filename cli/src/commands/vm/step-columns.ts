import type { TracedStep } from "@conun/vm";
import type { Origin } from "@conun/vm/internal";
import type { Columns } from "../../output/output.ts";

/** What a `*` behind an offset means. */
export const ADDED = "* inserted before or after that instruction: metering, call depth, canonical NaNs";

/** Place in the program's file; none for code that is not of the program. */
export function offsetText(origin: Origin | undefined): string {
  if (origin?.module !== "program" || origin.offset === undefined) return "";
  return `0x${origin.offset.toString(16)}${origin.added ? " *" : ""}`;
}

export const STEP_COLUMNS: Columns<TracedStep> = {
  step: ({ step }) => step,
  pc: ({ pc }) => pc,
  function: ({ origin }) => origin?.function ?? "",
  offset: ({ origin }) => offsetText(origin),
  instruction: ({ text }) => text,
  effect: ({ effect }) => effect,
};
