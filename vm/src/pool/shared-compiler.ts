// Compiles the two parts of `shared-code.ts`, and joins them for a runner.
import { setFlagsFromString } from "node:v8";
import { engine, type WasmMemory, type WasmModule } from "../engine.ts";
import type { ProgramId } from "../formats/bytes.ts";
import type { SharedCode, SharedData } from "../run/forms.ts";
import type { CompiledProgram } from "../run/runner.ts";
import { EXPORTS } from "../shim/host.ts";
import { applyPatch, decodePatch } from "../wasm/patch.ts";
import { headOf } from "../wasm/sections.ts";
import { CODE_IMPORTS } from "./shared-code.ts";

export type CompiledCode = Pick<CompiledProgram, "module" | "speculative">;

/** Pinning has validated the code, and a script calls little of it. The engine validates a function when it compiles it. */
function compileLazily(bytes: Uint8Array): WasmModule {
  setFlagsFromString("--wasm-lazy-validation");
  try {
    return new engine.Module(bytes);
  } finally {
    setFlagsFromString("--no-wasm-lazy-validation");
  }
}

/**
 * Compiles shared code; its exact form only when a task needs it.
 *
 * @param isQuick Includes the mark at its end. The engine reuses the machine code of equal bytes, whichever compiler made it.
 */
export function compileCode({ first, exact }: Omit<SharedCode, "key">, isQuick = false): CompiledCode {
  const bytes = isQuick ? first : headOf(first);
  const compiled = compileLazily(bytes);
  if (exact === undefined) return { module: compiled, speculative: undefined };
  let module: WasmModule | undefined;
  return {
    speculative: compiled,
    get module(): WasmModule {
      module ??= compileLazily(applyPatch(bytes, decodePatch(exact)));
      return module;
    },
  };
}

/** Compiles a program's data. The result makes the runnable program from its compiled code. */
export function compileData(id: ProgramId, { data, pages }: SharedData): (code: CompiledCode) => CompiledProgram {
  const module = new engine.Module(data);
  return (code) => ({
    id,
    speculative: code.speculative,
    get module(): WasmModule {
      return code.module;
    },
    initialise(exports) {
      (exports[EXPORTS.memory] as WasmMemory | undefined)?.grow(pages);
      new engine.Instance(module, { [CODE_IMPORTS]: exports });
    },
  });
}
