// The optimising compiler takes two seconds for what Python runs of itself. Where tasks are short, a large program begins with
// the baseline compiler's code instead, of which only what is hot is optimised. That runs a tenth slower, so it does not last.
import { QUICK_START_STEPS } from "../formats/limits.ts";
import { WasmError } from "../wasm/error.ts";
import { headOf } from "../wasm/sections.ts";
import { stackGrows } from "./isolation.ts";

/** Code of a pinned module from which on it is worth it. */
const LEAST_BYTES = 2 * 2 ** 20;
/** Time in which the slower code loses about what compiling all of it costs. */
const MOST_MS = 20_000;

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
