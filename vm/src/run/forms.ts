import { nativeForm } from "../vectors/section.ts";
import { WasmError } from "../wasm/error.ts";
import { applyPatch } from "../wasm/patch.ts";
import { written } from "../wasm/writer.ts";
import { speculate } from "./speculate.ts";
import { steady } from "./steady.ts";

/** What engines compile: a form that does exactly what the pinned module does, and perhaps one that speculates. */
export interface WholeForms {
  readonly exact: Uint8Array;
  readonly speculative: Uint8Array | undefined;
}

/** The forms of all programs that differ only in data and initial values, without these. See `pool/shared-code.ts`. */
export interface SharedCode {
  /** The digest by which it is cached. */
  readonly key: string;
  /** The form that runs first. */
  readonly first: Uint8Array;
  /** If that one speculates, the patch that makes the exact form of it. */
  readonly exact: Uint8Array | undefined;
}

/** What one program adds to its {@link SharedCode}. */
export interface SharedData {
  /** A module that initialises an instance of the code. */
  readonly data: Uint8Array;
  /** The initial size of its memory. */
  readonly pages: number;
}

/** @param mark The name of an empty section that they get in the place of their custom ones, which engines have no use for. */
export function formsOf(bytes: Uint8Array, mark?: string): WholeForms {
  const marks = mark === undefined ? [] : [[0, written((out) => out.name(mark))] as const];
  let native = bytes;
  try {
    native = applyPatch(nativeForm(bytes), { sections: new Map(marks), bodies: new Map() });
    const exact = steady(native) ?? native;
    return { exact, speculative: speculate(exact) };
  } catch (error) {
    // What cannot be read here, or is at the end of its limits, has no forms; the engine says whether it is a module.
    if (error instanceof WasmError) return { exact: native, speculative: undefined };
    throw error;
  }
}
