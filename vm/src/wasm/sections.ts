import { concat } from "../formats/bytes.ts";
import { RANK } from "./decode.ts";
import { Reader } from "./reader.ts";
import { Writer, written } from "./writer.ts";

const HEADER_BYTES = 8;
export const TYPE_SECTION = 1;
export const IMPORT_SECTION = 2;
export const FUNCTION_SECTION = 3;
export const MEMORY_SECTION = 5;
export const GLOBAL_SECTION = 6;
export const EXPORT_SECTION = 7;
export const START_SECTION = 8;
export const CODE_SECTION = 10;
export const DATA_SECTION = 11;
export const TAG_SECTION = 13;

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

/** The contents of a section: written anew (`old` is empty where there was none), in pieces, or `null` for no section. */
export type NewSection = ((out: Writer, old: Uint8Array) => void) | readonly Uint8Array[] | null;

/**
 * A module with some of its sections written anew, added in their place, or left out (`null`). All others stay as they are,
 * byte for byte.
 */
export function replaceSections(bytes: Uint8Array, sections: ReadonlyMap<number, NewSection>): Uint8Array {
  return concat(replacedPieces(bytes, sections));
}

/** As {@link replaceSections}, in pieces: what stays is not copied. */
export function replacedPieces(bytes: Uint8Array, sections: ReadonlyMap<number, NewSection>): Uint8Array[] {
  const pieces = [bytes.subarray(0, HEADER_BYTES)];
  const write = (id: number, old: Uint8Array): void => {
    const fill = sections.get(id);
    if (!fill) return;
    const contents = typeof fill === "function" ? [written((out) => fill(out, old))] : fill;
    for (const piece of sectionPieces(id, contents)) pieces.push(piece);
  };
  const present = [...sectionsOf(bytes)];
  const rank = (id: number): number => RANK[id] ?? 0;
  const added = [...sections.keys()].filter((id) => !present.some((one) => one.id === id));
  added.sort((left, right) => rank(left) - rank(right));
  const last = present.findLast(({ id }) => id !== 0)?.start ?? 0;
  for (const { id, start, contents, end } of present) {
    // What is added behind the last section stands before the custom ones that follow it.
    const next = start > last ? Number.POSITIVE_INFINITY : rank(id);
    while (added.length > 0 && rank(added[0] as number) < next) write(added.shift() as number, new Uint8Array(0));
    if (sections.has(id)) write(id, bytes.subarray(contents, end));
    else pieces.push(bytes.subarray(start, end));
  }
  for (const id of added) write(id, new Uint8Array(0));
  return pieces;
}

/** A section of these contents. */
export function sectionPieces(id: number, contents: readonly Uint8Array[]): Uint8Array[] {
  const size = contents.reduce((sum, { length }) => sum + length, 0);
  return [new Writer(8).indexed(id, size).view(), ...contents];
}

/** Writes a list of indices, such as the contents of a function section. */
export function writeList(out: Writer, numbers: readonly number[]): void {
  out.u32(numbers.length);
  for (const number of numbers) out.u32(number);
}

/** The contents of a code section, with no body copied. */
export function bodyPieces(bodies: readonly Uint8Array[]): Uint8Array[] {
  const sizes = new Writer(5 * bodies.length + 5);
  const size = (number: number): Uint8Array => {
    const { length } = sizes;
    sizes.u32(number);
    return sizes.view().subarray(length);
  };
  const pieces = [size(bodies.length)];
  for (const body of bodies) pieces.push(size(body.length), body);
  return pieces;
}

/** The bodies of a module with their locals, unread. */
export function bodiesOf(bytes: Uint8Array): Uint8Array[] {
  const code = [...sectionsOf(bytes)].find(({ id }) => id === CODE_SECTION);
  if (code === undefined) return [];
  const reader = new Reader(bytes, code.contents, code.end);
  return Array.from({ length: reader.count("function bodies", Number.POSITIVE_INFINITY) }, () =>
    reader.take(reader.u32()),
  );
}

/** A module with a custom section behind its last one. */
export function withCustomSection(bytes: Uint8Array, name: string, content: Uint8Array): Uint8Array {
  const head = new Writer(name.length + 8);
  head.name(name);
  return concat([bytes, ...sectionPieces(0, [head.view(), content])]);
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
