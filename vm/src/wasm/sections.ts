import { Reader } from "./reader.ts";
import { Writer } from "./writer.ts";

const HEADER_BYTES = 8;
export const GLOBAL_SECTION = 6;
export const CODE_SECTION = 10;
export const DATA_SECTION = 11;

/** Where a section lies in its module. */
export interface Section {
  readonly id: number;
  /** Its first byte, that of its contents, and the one behind its last. */
  readonly start: number;
  readonly contents: number;
  readonly end: number;
}

/** The sections of a module, unread. Throws WasmError where one has no size. */
export function* sectionsOf(bytes: Uint8Array): Generator<Section> {
  const reader = new Reader(bytes, HEADER_BYTES, bytes.length);
  while (reader.pos < reader.end) {
    const start = reader.pos;
    const id = reader.byte();
    const end = reader.u32() + reader.pos;
    yield { id, start, contents: reader.pos, end };
    reader.pos = end;
  }
}

/** A module up to the end of its code: all but its data and what is said of it in custom sections behind. */
export function headOf(bytes: Uint8Array): Uint8Array {
  for (const { id, end } of sectionsOf(bytes)) if (id === CODE_SECTION) return bytes.subarray(0, end);
  return bytes;
}

/** A module with some of its sections written anew. All others stay as they are, byte for byte. */
export function replaceSections(
  bytes: Uint8Array,
  sections: ReadonlyMap<number, (out: Writer, old: Uint8Array) => void>,
): Uint8Array {
  const out = new Writer(bytes.length * 2);
  out.raw(bytes.subarray(0, HEADER_BYTES));
  for (const { id, start, contents, end } of sectionsOf(bytes)) {
    const write = sections.get(id);
    if (write) {
      out.byte(id);
      out.sized((section) => write(section, bytes.subarray(contents, end)));
    } else out.raw(bytes.subarray(start, end));
  }
  return out.bytes();
}

/** Writes the contents of a code section. */
export function writeBodies(out: Writer, bodies: readonly Uint8Array[]): void {
  out.u32(bodies.length);
  for (const body of bodies) {
    out.u32(body.length);
    out.raw(body);
  }
}

/** A module with a custom section behind its last one. */
export function withCustomSection(bytes: Uint8Array, name: string, content: Uint8Array): Uint8Array {
  const head = new Writer(name.length + 8);
  head.name(name);
  const out = new Writer(bytes.length + content.length + name.length + 16);
  out.raw(bytes);
  out.byte(0);
  out.u32(head.length + content.length);
  out.raw(head.view());
  out.raw(content);
  return out.bytes();
}

/** What a module's last custom section holds, if it has this name. */
export function lastCustomSection(bytes: Uint8Array, name: string): Uint8Array | undefined {
  for (const { id, contents, end } of sectionsOf(bytes)) {
    if (end !== bytes.length || id !== 0) continue;
    const reader = new Reader(bytes, contents, end);
    if (reader.name() === name) return bytes.subarray(reader.pos, end);
  }
  return undefined;
}
