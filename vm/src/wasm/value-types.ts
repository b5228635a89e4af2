import { WasmError } from "./error.ts";
import type { Reader } from "./reader.ts";
import { EXNREF, EXTERNREF, FUNCREF, I32, V128, type ValType } from "./types.ts";

/** The type that has only the null of exceptions. */
const NULL_EXNREF = 0x74;

/** Reads a value type; names the feature if it is one that is not supported. */
export function readValType(reader: Reader): ValType {
  const at = reader.pos;
  const byte = reader.byte();
  if ((byte >= V128 && byte <= I32) || byte === FUNCREF || byte === EXTERNREF) return byte;
  if (byte === EXNREF || byte === NULL_EXNREF) return EXNREF;
  if (byte === 0x63 || byte === 0x64) throw new WasmError("unsupported", "typed reference", at, "typed-references");
  if (byte >= 0x6a && byte <= 0x73) throw new WasmError("unsupported", "reference type", at, "gc");
  return reader.fail("malformed value type", at);
}

/** Reads a reference type (funcref or externref). */
export function readRefType(reader: Reader): ValType {
  const at = reader.pos;
  const type = readValType(reader);
  if (type === EXNREF) throw new WasmError("unsupported", "table of exceptions", at, "exceptions");
  if (type !== FUNCREF && type !== EXTERNREF) reader.fail("malformed reference type", at);
  return type;
}

/** Reads the heap type of a `ref.null`: one byte for funcref and externref, a type's index where types are references. */
export function readHeapType(reader: Reader): ValType {
  const at = reader.pos;
  const byte = reader.bytes[at] ?? 0x7f;
  if (byte < 0x40 || byte >= 0x80) throw new WasmError("unsupported", "null of a defined type", at, "typed-references");
  return byte === EXNREF || byte === NULL_EXNREF ? readValType(reader) : readRefType(reader);
}
