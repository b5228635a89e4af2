import { Reader } from "./reader.ts";
import { bodiesOf, bodyPieces, CODE_SECTION, replaceSections } from "./sections.ts";
import { Writer } from "./writer.ts";

/** What makes another form of a module of it. Forms share their data and most bodies, and large ones are 100 MB of code. */
export interface Patch {
  /** Contents of sections but the code, by id. */
  readonly sections: ReadonlyMap<number, Uint8Array>;
  /** Bodies with their locals, by their place in the code section. */
  readonly bodies: ReadonlyMap<number, Uint8Array>;
}

/** The other form, as a whole module. */
export function applyPatch(module: Uint8Array, { sections, bodies }: Patch): Uint8Array {
  if (sections.size + bodies.size === 0) return module;
  const replaced = new Map([...sections].map(([id, contents]) => [id, [contents]]));
  if (bodies.size > 0) {
    replaced.set(CODE_SECTION, bodyPieces(bodiesOf(module).map((body, index) => bodies.get(index) ?? body)));
  }
  return replaceSections(module, replaced);
}

/** A patch as bytes: both lists with their length, each entry as key, size and bytes. */
export function encodePatch({ sections, bodies }: Patch): Uint8Array {
  const lists = [sections, bodies];
  const out = new Writer(
    lists.flatMap((list) => [...list.values()]).reduce((sum, { length }) => sum + length + 10, 10),
  );
  for (const list of lists) {
    out.u32(list.size);
    for (const [key, bytes] of list) {
      out.u32(key);
      out.u32(bytes.length);
      out.raw(bytes);
    }
  }
  return out.view();
}

/** Nothing is copied. Throws WasmError. */
export function decodePatch(bytes: Uint8Array): Patch {
  const reader = new Reader(bytes);
  const list = (): Map<number, Uint8Array> => {
    const entries = new Map<number, Uint8Array>();
    for (let left = reader.u32(); left > 0; left--) entries.set(reader.u32(), reader.take(reader.u32()));
    return entries;
  };
  return { sections: list(), bodies: list() };
}
