import { nativeForm } from "../vectors/section.ts";
import { WasmError } from "../wasm/error.ts";
import { applyPatch, decodePatch, encodePatch, patchBetween } from "../wasm/patch.ts";
import { speculate } from "./speculate.ts";
import { steady } from "./steady.ts";

/**
 * What engines compile: a form that does exactly what the pinned module does, and perhaps one that speculates. Each as what
 * differs in it: the first from the pinned module, the second from the first.
 */
export interface Forms {
  readonly exact: Uint8Array;
  readonly speculative: Uint8Array | undefined;
}

/** The forms of a pinned module, as whole modules; each is put together when it is asked for. */
export interface WholeForms {
  readonly exact: () => Uint8Array;
  readonly speculative: (() => Uint8Array) | undefined;
}

export function formsOf(bytes: Uint8Array, known?: Forms): WholeForms {
  if (known !== undefined) {
    const exact = decodePatch(known.exact);
    const more = known.speculative && decodePatch(known.speculative);
    const both = more && { sections: exact.sections, bodies: new Map([...exact.bodies, ...more.bodies]) };
    return { exact: () => applyPatch(bytes, exact), speculative: both && (() => applyPatch(bytes, both)) };
  }
  let native = bytes;
  try {
    native = nativeForm(bytes);
    const exact = steady(native) ?? native;
    const speculative = speculate(exact);
    return { exact: () => exact, speculative: speculative && (() => speculative) };
  } catch (error) {
    // What cannot be read here, or is at the end of its limits, has no forms; the engine says whether it is a module.
    if (error instanceof WasmError) return { exact: () => native, speculative: undefined };
    throw error;
  }
}

/** The forms of a pinned module, to be kept. */
export function formsToKeep(bytes: Uint8Array): Forms {
  const { exact, speculative } = formsOf(bytes);
  return {
    exact: encodePatch(patchBetween(bytes, exact())),
    speculative: speculative && encodePatch(patchBetween(exact(), speculative())),
  };
}
