// An executor's side of a quick start (`quick-start.ts`).
import { setFlagsFromString } from "node:v8";
import type { ProgramId } from "../formats/bytes.ts";
import { formsOf } from "../run/forms.ts";
import { type CompiledProgram, compileForms } from "../run/runner.ts";

/** What is hot is optimised in this thread: so an interpreter's loop is by the time that its script begins. */
const TIERS = ["liftoff", "wasm-tier-up", "wasm-dynamic-tiering", "wasm-sync-tier-up"];
const ON = TIERS.map((flag) => `--${flag}`).join(" ");
const OFF = TIERS.map((flag) => `--no-${flag}`).join(" ");

/** Compiles or runs with both compilers. The engine compiles a function when it is first called, by the flags of that time. */
export function quickly<T>(work: () => T): T {
  setFlagsFromString(ON);
  try {
    return work();
  } finally {
    setFlagsFromString(OFF);
  }
}

/** As `compileProgram`. The bytes get a mark, or the engine would give the same code when they are compiled as usual. */
export function compileQuickly(pinned: Uint8Array, id: ProgramId): CompiledProgram {
  return quickly(() => compileForms(pinned, formsOf(pinned, "conun.quick"), id));
}
