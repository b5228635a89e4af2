import type { LongTask } from "../types/long-run.ts";

/** How many segments of some tasks have a result, and how many of those a second owner has confirmed. */
export function evidenceOf(tasks: readonly LongTask[]): { readonly total: number; readonly confirmed: number } {
  const revealed = tasks.flatMap(({ segments }) => segments.filter(({ result }) => result !== undefined));
  return { total: revealed.length, confirmed: revealed.filter(({ evidence }) => evidence === "confirmed").length };
}
