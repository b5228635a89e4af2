// The optimising compiler takes three seconds for Python, and six with scikit-learn. Where tasks are short, a large program begins
// with the baseline compiler's code instead, of which only what is hot is optimised. That runs up to a tenth slower, so it does not last.
import { QUICK_START_STEPS } from "../formats/limits.ts";
import { WasmError } from "../wasm/error.ts";
import { headOf } from "../wasm/sections.ts";
import { stackGrows } from "./isolation.ts";
import type { Held } from "./process.ts";

/** Code of a pinned module from which on it is worth it. */
const LEAST_BYTES = 2 * 2 ** 20;
/** Time in which the slower code loses about what compiling all of it costs. */
const MOST_MS = 60_000;
/** Steps that take about as long as optimising what a task runs: by the size of the code, and at most. */
const ATTEMPT_STEPS = { perByte: 3_000, most: 2e10 } as const;

/** Whether a program that has started quickly, and run for so long, runs a task with this limit too. */
export const staysQuick = (steps: bigint, ms: number): boolean => steps <= QUICK_START_STEPS && ms < MOST_MS;

/** Whether a process starts a program quickly for a task with this limit. The baseline compiler's frames are larger. */
export function startsQuickly(module: Uint8Array, steps: bigint): boolean {
  try {
    return headOf(module).length >= LEAST_BYTES && staysQuick(steps, 0) && stackGrows();
  } catch (error) {
    if (error instanceof WasmError) return false; // the executor says what it is
    throw error;
  }
}

/**
 * The steps for which a task is tried on quick code although its limit is too high for that: most limits are far above what a
 * task takes. If they do not suffice, the process optimises everything, so they are lost only once.
 *
 * @param held How the process holds the code, if it does.
 * @returns Undefined if the task needs no such attempt.
 */
export function quickAttempt(module: Uint8Array, limit: bigint, held: Held | undefined): bigint | undefined {
  if (limit <= QUICK_START_STEPS) return undefined;
  const isQuick = held === undefined ? startsQuickly(module, 0n) : staysQuick(0n, held.quickMs ?? Infinity);
  if (!isQuick) return undefined;
  return BigInt(Math.min(Number(limit), ATTEMPT_STEPS.perByte * headOf(module).length, ATTEMPT_STEPS.most));
}
