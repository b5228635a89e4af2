import { decodeGlobals } from "./decode.ts";
import { dataPieces, encodeGlobals, encodeLimits } from "./encode.ts";
import { DATA_SECTION, GLOBAL_SECTION, MEMORY_SECTION, type NewSection, replaceSections } from "./sections.ts";
import type { Global, Module } from "./types.ts";
import { Writer } from "./writer.ts";

/** What a module begins with, and what its code does not depend on. */
export type Initial = Pick<Module, "memories" | "globals" | "data">;

/** Whether a global is a number that the program may change. */
export const isVariable = ({ type, init }: Global): boolean => type.mutable && init.kind === "const";

/** The contents of a global section, whose first numbers begin as `globals` say. */
function withVariables(section: Uint8Array, globals: readonly Global[]): Uint8Array {
  const out = new Writer(section.length + 64);
  const begun = (section.length === 0 ? globals : decodeGlobals(section)).map((global, index) => {
    const other = globals[index];
    return other?.init.kind === "const" ? other : global;
  });
  encodeGlobals(out, begun, (func) => func);
  return out.view();
}

/**
 * A module that begins as another one does. It may have more globals than that.
 *
 * @param max Greatest size of its memory, if not that of the other.
 */
export function withInitial(
  module: Uint8Array,
  { memories: [memory], globals, data }: Initial,
  max?: number,
): Uint8Array {
  const sections = new Map<number, NewSection>([[DATA_SECTION, data.length > 0 ? dataPieces(data) : null]]);
  if (globals.length > 0) sections.set(GLOBAL_SECTION, (out, old) => out.raw(withVariables(old, globals)));
  if (memory)
    sections.set(MEMORY_SECTION, (out) => encodeLimits(out.op(1), { min: memory.min, max: max ?? memory.max }));
  return replaceSections(module, sections);
}
