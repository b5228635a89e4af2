import { nativeForm } from "../vectors/section.ts";
import { WasmError } from "../wasm/error.ts";
import { applyPatch, decodePatch, encodePatch, patchBetween } from "../wasm/patch.ts";
import { written } from "../wasm/writer.ts";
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

/** @param mark The name of an empty section that they get in the place of their custom ones, which engines have no use for. */
export function formsOf(bytes: Uint8Array, known?: Forms, mark?: string): WholeForms {
  const marks = mark === undefined ? [] : [[0, written((out) => out.name(mark))] as const];
  if (known !== undefined) {
    const { sections, bodies } = decodePatch(known.exact);
    const exact = { sections: new Map([...sections, ...marks]), bodies };
    const more = known.speculative && decodePatch(known.speculative);
    const both = more && { sections: exact.sections, bodies: new Map([...exact.bodies, ...more.bodies]) };
    return { exact: () => applyPatch(bytes, exact), speculative: both && (() => applyPatch(bytes, both)) };
  }
  let native = bytes;
  try {
    native = applyPatch(nativeForm(bytes), { sections: new Map(marks), bodies: new Map() });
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
