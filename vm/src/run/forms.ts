import { concat } from "../formats/bytes.ts";
import { WITH_VECTORS } from "../vectors/section.ts";
import { WasmError } from "../wasm/error.ts";
import { headOf, lastCustomSection } from "../wasm/sections.ts";
import { speculate } from "./speculate.ts";
import { steady } from "./steady.ts";

/**
 * What engines compile: a form that does exactly what the pinned module does, and perhaps one that speculates. Each up to the
 * end of its code: what follows is as in the pinned module.
 */
export interface Forms {
  readonly exact: Uint8Array;
  readonly speculative: Uint8Array | undefined;
}

/** The forms of a pinned module, as whole modules. */
export function formsOf(bytes: Uint8Array, known?: Forms): { exact: Uint8Array; speculative: Uint8Array | undefined } {
  if (known !== undefined) {
    const rest = bytes.subarray(headOf(bytes).length);
    return { exact: concat([known.exact, rest]), speculative: known.speculative && concat([known.speculative, rest]) };
  }
  const pinned = lastCustomSection(bytes, WITH_VECTORS) ?? bytes;
  try {
    const exact = steady(pinned) ?? pinned;
    return { exact, speculative: speculate(exact) };
  } catch (error) {
    // What cannot be read here, or is at the end of its limits, has no forms; the engine says whether it is a module.
    if (error instanceof WasmError) return { exact: pinned, speculative: undefined };
    throw error;
  }
}
