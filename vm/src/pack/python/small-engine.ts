import { lastCustomSection, replaceSections } from "../../wasm/sections.ts";
import { patched } from "../patch.ts";
import { PYTHON_312_PATCHES, SMALL_PYTHON_PATCHES } from "./cpython-patches.ts";

/** The last custom section of the small engine, which holds its standard library as a zip archive. */
export const LIBRARY_SECTION = "conun.library";
export const LIBRARY_PATH = "usr/local/lib/python315.zip";
const CUSTOM_SECTION = 0;

/** How to run the engine of Python scripts that need no numpy. */
export interface SmallPython {
  /** Makes the WASI command. */
  readonly program: () => Uint8Array;
  /** Its first arguments. */
  readonly command: readonly string[];
  /** Its files, by their paths below `/`. */
  readonly library: ReadonlyMap<string, Uint8Array>;
  /** Pages of a stack to use instead of its own, or 0. */
  readonly stackPages: number;
}

/** Takes the engine apart. One without a library is Python 3.12, for scripts that import a module which was removed since. */
export function smallPython(engine: Uint8Array): SmallPython {
  const archive = lastCustomSection(engine, LIBRARY_SECTION);
  if (archive === undefined) {
    const program = () => patched(engine, PYTHON_312_PATCHES);
    return { program, command: ["python", "-B", "-s"], library: new Map(), stackPages: 384 };
  }
  const program = () => patched(replaceSections(engine, new Map([[CUSTOM_SECTION, null]])), SMALL_PYTHON_PATCHES);
  return { program, command: ["python"], library: new Map([[LIBRARY_PATH, archive]]), stackPages: 0 };
}
