import { foldConstants, readConst } from "./constant.ts";
import { WasmError } from "./error.ts";
import * as limit from "./limits.ts";
import { readNames } from "./names.ts";
import { Reader } from "./reader.ts";
import type {
  Body,
  ConstExpr,
  DataSegment,
  ElementSegment,
  Export,
  ExternKind,
  FuncType,
  Global,
  GlobalType,
  Import,
  Limits,
  LocalRun,
  Module,
  TableType,
  ValType,
} from "./types.ts";
import { FUNCREF } from "./types.ts";
import { readRefType, readValType } from "./value-types.ts";

const KINDS: readonly ExternKind[] = ["func", "table", "memory", "global"];
/** The custom section of a program that calls deeply; what it holds does not matter. */
export const DEEP_STACK = "conun.deep-stack";
/** The custom section that Go's linker writes. */
export const GO_BUILD_ID = "go:buildid";
const CODE = 10;
/** Rank of a section by id: the order in which they must stand (data count, 12, before code; tags, 13, before globals). */
export const RANK: readonly number[] = [0, 1, 2, 3, 4, 5, 7, 8, 9, 10, 12, 13, 11, 6];
/** What an import or an export of a tag is called. */
const TAG = 4;
/** Tags that LLVM leaves to a runtime, which Rust has not for WASI. Nobody else could throw them: they are the program's own. */
const RUNTIME_TAGS = ["env.__cpp_exception", "env.__c_longjmp"];

function readLimits(reader: Reader, what: "table" | "memory"): Limits {
  const at = reader.pos;
  const flags = reader.byte();
  if (flags > (what === "memory" ? 0x0f : 0x07)) reader.fail("malformed limits flags", at);
  if (flags & 4) throw new WasmError("unsupported", `64-bit ${what}`, at, "memory64");
  if (flags & 2) throw new WasmError("unsupported", `shared ${what}`, at, "threads");
  const min = reader.u32();
  const max = flags & 1 ? reader.u32() : undefined;
  if (flags & 8) {
    reader.u32(); // the page size: without one the flag is malformed, whatever version of the format is meant
    throw new WasmError("unsupported", "custom page size", at, "custom-page-sizes");
  }
  if (max !== undefined && max < min) {
    throw new WasmError("invalid", "size minimum must not be greater than maximum", at);
  }
  if (what === "memory" && Math.max(min, max ?? 0) > limit.MAX_PAGES) {
    throw new WasmError("invalid", "memory size must be at most 65536 pages (4 GiB)", at);
  }
  if (what === "table" && min > limit.MAX_TABLE_ENTRIES) {
    throw new WasmError("limit", `table of ${min} entries; at most ${limit.MAX_TABLE_ENTRIES}`, at);
  }
  return { min, max };
}

function readTableType(reader: Reader): TableType {
  const at = reader.pos;
  if (reader.bytes[at] === 0x40) {
    throw new WasmError("unsupported", "table with initial value", at, "typed-references");
  }
  const element = readRefType(reader);
  return { element, ...readLimits(reader, "table") };
}

function readGlobalType(reader: Reader): GlobalType {
  const type = readValType(reader);
  const at = reader.pos;
  const mutable = reader.byte();
  if (mutable > 1) {
    if (mutable <= 3) throw new WasmError("unsupported", "shared global", at, "threads");
    reader.fail("malformed mutability", at);
  }
  return { type, mutable: mutable === 1 };
}

function readFuncType(reader: Reader): FuncType {
  const at = reader.pos;
  const form = reader.byte();
  if (form !== 0x60) {
    if (form >= 0x4c && form <= 0x5f) throw new WasmError("unsupported", "struct, array or subtype", at, "gc");
    reader.fail("malformed function type", at);
  }
  const list = (what: string, max: number): ValType[] => {
    const types = new Array<ValType>(reader.count(what, max));
    for (let index = 0; index < types.length; index++) types[index] = readValType(reader);
    return types;
  };
  return { params: list("parameters", limit.MAX_PARAMS), results: list("results", limit.MAX_RESULTS) };
}

function readElement(reader: Reader): ElementSegment {
  const at = reader.pos;
  const flags = reader.u32();
  if (flags > 7) reader.fail("malformed element segment kind", at);
  const active = (flags & 1) === 0;
  const explicit = (flags & 2) !== 0;
  const expressions = (flags & 4) !== 0;
  const table = active && explicit ? reader.u32() : 0;
  const offset = active ? readConst(reader) : undefined;
  let type = FUNCREF;
  if (!active || explicit) {
    if (expressions) type = readRefType(reader);
    else if (reader.byte() !== 0) reader.fail("malformed element kind", reader.pos - 1);
  }
  const items = new Array<ConstExpr>(reader.count("elements", limit.MAX_TABLE_ENTRIES));
  for (let index = 0; index < items.length; index++) {
    items[index] = expressions ? readConst(reader) : { kind: "func", index: reader.u32() };
  }
  const mode = active ? "active" : explicit ? "declarative" : "passive";
  return { mode, table, offset, type, items };
}

function readData(reader: Reader): DataSegment {
  const at = reader.pos;
  const flags = reader.u32();
  if (flags > 2) reader.fail("malformed data segment kind", at);
  const memory = flags === 2 ? reader.u32() : 0;
  const offset = flags === 1 ? undefined : readConst(reader);
  return { mode: flags === 1 ? "passive" : "active", memory, offset, bytes: reader.take(reader.u32()) };
}

function readBody(reader: Reader): Body {
  const at = reader.pos;
  const size = reader.u32();
  const end = reader.pos + size;
  if (end > reader.end) reader.fail("unexpected end: function body", at);
  if (size > reader.scale * limit.MAX_BODY_BYTES) {
    throw new WasmError("limit", `function body of ${size} bytes; at most ${limit.MAX_BODY_BYTES}`, at);
  }
  const outer = reader.end;
  reader.end = end;
  const locals = new Array<LocalRun>(reader.count("local declarations", limit.MAX_LOCALS));
  let total = 0;
  for (let index = 0; index < locals.length; index++) {
    const countAt = reader.pos;
    const count = reader.u32();
    total += count;
    if (total > 0xffffffff) reader.fail("too many locals", countAt);
    locals[index] = { count, type: readValType(reader) };
  }
  if (total > reader.scale * limit.MAX_LOCALS) {
    throw new WasmError("limit", `${total} locals in one function; at most ${limit.MAX_LOCALS}`, at);
  }
  const start = reader.pos;
  reader.pos = end;
  reader.end = outer;
  return { locals, start, end };
}

/**
 * Decodes the structure of a WebAssembly binary; function bodies are left as byte ranges (see `readCode`).
 *
 * @param bytes The whole module.
 * @param scale By what size limits are multiplied.
 * @returns The module, its constant expressions folded; nothing in it is validated beyond the binary format.
 * @throws WasmError Malformed, over a size limit, or using an unsupported feature, with the byte offset.
 * Source: WebAssembly core specification, chapter 5 (binary format).
 */
export function decode(bytes: Uint8Array, scale = 1): Module {
  if (bytes.length > scale * limit.MAX_MODULE_BYTES) {
    throw new WasmError("limit", `module of ${bytes.length} bytes; at most ${limit.MAX_MODULE_BYTES}`, 0);
  }
  const reader = new Reader(bytes, 0, bytes.length, scale);
  if (reader.fixed32() !== 0x6d736100) reader.fail("magic header not detected", 0);
  const version = reader.fixed32();
  if (version === 0x0001000d) throw new WasmError("unsupported", "component, not a core module", 4, "component");
  if (version !== 1) reader.fail("unknown binary version", 4);

  const found: Sections = { ...NOTHING };
  let names: ReadonlyMap<number, string> = new Map();
  let deepStack = false;
  let isGo = false;
  let rank = 0;
  while (reader.pos < bytes.length) {
    const at = reader.pos;
    const id = reader.byte();
    const size = reader.u32();
    const end = reader.pos + size;
    if (end > bytes.length) reader.fail("unexpected end: section", at);
    reader.end = end;
    if (id === 0) {
      const name = reader.name();
      if (name === "name") names = readNames(bytes, reader.pos, end);
      if (name === DEEP_STACK) deepStack = true;
      if (name === GO_BUILD_ID) isGo = true;
      reader.pos = end;
    } else {
      const next = RANK[id];
      if (next === undefined) return reader.fail("malformed section id", at);
      if (next <= rank) reader.fail("unexpected content after last section", at);
      rank = next;
      if (id === CODE && size > scale * limit.MAX_CODE_BYTES) {
        throw new WasmError("limit", `${size} bytes of code; at most ${limit.MAX_CODE_BYTES}`, at);
      }
      Object.assign(found, SECTIONS[id]?.(reader));
      if (reader.pos !== end) reader.fail("section size mismatch");
    }
    reader.end = bytes.length;
  }
  const { declared, importedTags, tables, memories, ...rest } = found;
  if (rest.bodies.length !== declared.length) reader.fail("function and code section have inconsistent lengths");
  if (rest.dataCount !== undefined && rest.dataCount !== rest.data.length) {
    reader.fail("data count and data section have inconsistent lengths");
  }
  const imported = rest.imports.map(({ desc }) => desc);
  const importedFuncs = imported.flatMap((desc) => (desc.kind === "func" ? [desc.type] : []));
  const importedGlobals = imported.flatMap((desc) => (desc.kind === "global" ? [desc.global] : []));
  return foldConstants({
    ...rest,
    bytes,
    names,
    deepStack,
    isGo,
    scale,
    funcs: importedFuncs.concat(declared),
    importedFuncs: importedFuncs.length,
    tags: importedTags.concat(rest.tags),
    tables: imported.flatMap((desc) => (desc.kind === "table" ? [desc.table] : [])).concat(tables),
    memories: imported.flatMap((desc) => (desc.kind === "memory" ? [desc.memory] : [])).concat(memories),
    globalTypes: importedGlobals.concat(rest.globals.map(({ type }) => type)),
  });
}

function items<T>(reader: Reader, what: string, max: number, read: (reader: Reader) => T): T[] {
  const result = new Array<T>(reader.count(what, max));
  for (let index = 0; index < result.length; index++) result[index] = read(reader);
  return result;
}

/** What the sections of a module hold: of functions, tables and memories those that it defines itself. */
type Sections = Omit<
  Module,
  "bytes" | "names" | "deepStack" | "isGo" | "scale" | "funcs" | "importedFuncs" | "globalTypes"
> & {
  readonly declared: readonly number[];
  readonly importedTags: readonly number[];
};
const NOTHING: Sections = {
  types: [],
  imports: [],
  importedTags: [],
  declared: [],
  tables: [],
  memories: [],
  globals: [],
  tags: [],
  exports: [],
  start: undefined,
  elements: [],
  dataCount: undefined,
  bodies: [],
  data: [],
};
/** What each section gives, by its id. */
const SECTIONS: Readonly<Record<number, (reader: Reader) => Partial<Sections>>> = {
  1: (reader) => ({ types: items(reader, "types", limit.MAX_TYPES, readFuncType) }),
  2: (reader) => {
    const all = readImports(reader).map(({ what }) => what);
    return {
      imports: all.filter((one) => typeof one !== "number"),
      importedTags: all.filter((one) => typeof one === "number"),
    };
  },
  3: (reader) => ({ declared: items(reader, "functions", limit.MAX_FUNCS, (inner) => inner.u32()) }),
  4: (reader) => ({ tables: items(reader, "tables", limit.MAX_TABLES, readTableType) }),
  5: (reader) => ({ memories: readMemories(reader) }),
  6: (reader) => ({ globals: readGlobals(reader) }),
  7: (reader) => ({ exports: readExports(reader) }),
  8: (reader) => ({ start: reader.u32() }),
  9: (reader) => ({ elements: items(reader, "element segments", limit.MAX_SEGMENTS, readElement) }),
  10: (reader) => ({ bodies: items(reader, "function bodies", limit.MAX_FUNCS, readBody) }),
  11: (reader) => ({ data: items(reader, "data segments", limit.MAX_SEGMENTS, readData) }),
  12: (reader) => ({ dataCount: reader.u32() }),
  13: (reader) => ({ tags: items(reader, "tags", limit.MAX_TAGS, readTag) }),
};

function readTag(reader: Reader): number {
  if (reader.byte() !== 0) reader.fail("malformed tag attribute", reader.pos - 1);
  return reader.u32();
}

const readGlobals = (reader: Reader): Global[] => items(reader, "globals", limit.MAX_GLOBALS, readGlobal);
const readMemories = (reader: Reader): Limits[] =>
  items(reader, "memories", 100, (inner) => readLimits(inner, "memory"));

/** The contents of a global section, and of a memory section; of a program or of a pinned module. */
export const decodeGlobals = (section: Uint8Array): Global[] =>
  readGlobals(new Reader(section, 0, section.length, limit.PINNED_SCALE));
export const decodeMemories = (section: Uint8Array): Limits[] => readMemories(new Reader(section));

const readGlobal = (reader: Reader): Global => ({ type: readGlobalType(reader), init: readConst(reader) });

/** The entries of an import section but those of tags, each as it is written. */
export function importsButTags(section: Uint8Array): Uint8Array[] {
  const all = section.length === 0 ? [] : readImports(new Reader(section));
  return all.flatMap(({ what, bytes }) => (typeof what === "number" ? [] : [bytes]));
}

function readImports(reader: Reader): { readonly what: Import | number; readonly bytes: Uint8Array }[] {
  const tags = new Set(RUNTIME_TAGS);
  return items(reader, "imports", limit.MAX_IMPORTS, () => {
    const start = reader.pos;
    return { what: readImport(reader, tags), bytes: reader.bytes.subarray(start, reader.pos) };
  });
}

/** Of a tag its type. @param tags Those that may still be imported: twice would be one tag with two numbers. */
function readImport(reader: Reader, tags: Set<string>): Import | number {
  const module = reader.name();
  const name = reader.name();
  const at = reader.pos;
  const kind = reader.byte();
  switch (kind) {
    case 0:
      return { module, name, desc: { kind: "func", type: reader.u32() } };
    case 1:
      return { module, name, desc: { kind: "table", table: readTableType(reader) } };
    case 2:
      return { module, name, desc: { kind: "memory", memory: readLimits(reader, "memory") } };
    case 3:
      return { module, name, desc: { kind: "global", global: readGlobalType(reader) } };
    case TAG:
      if (tags.delete(`${module}.${name}`)) return readTag(reader);
      throw new WasmError("unsupported", "imported tag", at, "exceptions");
    default:
      return reader.fail("malformed import kind", at);
  }
}

/** Those of tags are left out, but no other may have their names. */
function readExports(reader: Reader): Export[] {
  const start = reader.pos;
  const all = items(reader, "exports", limit.MAX_EXPORTS, () => {
    const name = reader.name();
    const byte = reader.byte();
    if (byte > TAG) reader.fail("malformed export kind", reader.pos - 1);
    return { name, kind: KINDS[byte], index: reader.u32() };
  });
  const kept = all.filter((item): item is Export => item.kind !== undefined);
  if (kept.length < all.length && new Set(all.map(({ name }) => name)).size < all.length) {
    throw new WasmError("invalid", "duplicate export name", start);
  }
  return kept;
}
