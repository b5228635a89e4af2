// Finds the libraries that wheels link to and do not bring along.
import { open } from "node:fs/promises";
import { posix } from "node:path";
import type { LayerEntries, SourceFile } from "../packages/entries.ts";

/** What wheels may expect of a system (PEP 599) and a small image lacks, each with its package of conda-forge. */
export const OPTIONAL_LIBRARIES: ReadonlyMap<string, string> = new Map([
  ["libX11.so.6", "xorg-libx11"],
  ["libXext.so.6", "xorg-libxext"],
  ["libXrender.so.1", "xorg-libxrender"],
  ["libICE.so.6", "xorg-libice"],
  ["libSM.so.6", "xorg-libsm"],
  ["libxcb.so.1", "libxcb"],
  ["libGL.so.1", "libgl"],
  ["libEGL.so.1", "libegl"],
  ["libglib-2.0.so.0", "libglib"],
  ["libgobject-2.0.so.0", "libglib"],
  ["libgthread-2.0.so.0", "libglib"],
]);

/** A 64-bit, little-endian ELF file. */
const MAGIC = "\x7fELF\x02\x01";
const HEADER = { bytes: 64, sections: 40, sectionCount: 60 };
const SECTION = { bytes: 64, type: 4, offset: 24, size: 32, link: 40 };
const ENTRY = { bytes: 16, value: 8 };
const SHT_DYNAMIC = 6;
const DT_NEEDED = 1;
const MAX_NAME_BYTES = 256;
const MAX_TABLE_BYTES = 2 ** 22;

/** Those of `OPTIONAL_LIBRARIES` that the shared objects among these files need. */
export async function systemLibrariesOf(entries: LayerEntries): Promise<string[]> {
  const needed = new Set<string>();
  for (const [name, entry] of entries) {
    if (!("path" in entry) || !/\.so(\.\d+)*$/.test(name)) continue;
    for (const library of await neededBy(entry)) needed.add(library);
  }
  for (const name of entries.keys()) needed.delete(posix.basename(name));
  return [...OPTIONAL_LIBRARIES.keys()].filter((name) => needed.has(name));
}

async function neededBy({ path, size }: SourceFile): Promise<string[]> {
  const file = await open(path);
  // Bytes beyond the end of a damaged file read as zeros.
  const read = async (position: number, length: number): Promise<Buffer> => {
    const buffer = Buffer.alloc(Math.min(length, MAX_TABLE_BYTES));
    await file.read(buffer, 0, buffer.length, Math.min(position, size));
    return buffer;
  };
  try {
    const header = await read(0, HEADER.bytes);
    if (!header.toString("latin1").startsWith(MAGIC)) return [];
    const table = await read(wordAt(header, HEADER.sections), header.readUInt16LE(HEADER.sectionCount) * SECTION.bytes);
    const sections = rowsOf(table, SECTION.bytes);
    const dynamic = sections.find((section) => section.readUInt32LE(SECTION.type) === SHT_DYNAMIC);
    const strings = dynamic && sections[dynamic.readUInt32LE(SECTION.link)];
    if (dynamic === undefined || strings === undefined) return [];
    const names: string[] = [];
    for (const entry of rowsOf(
      await read(wordAt(dynamic, SECTION.offset), wordAt(dynamic, SECTION.size)),
      ENTRY.bytes,
    )) {
      if (wordAt(entry, 0) !== DT_NEEDED) continue;
      const name = await read(wordAt(strings, SECTION.offset) + wordAt(entry, ENTRY.value), MAX_NAME_BYTES);
      names.push(name.toString("latin1", 0, name.indexOf(0)));
    }
    return names;
  } finally {
    await file.close();
  }
}

const wordAt = (bytes: Buffer, offset: number): number => Number(bytes.readBigUInt64LE(offset));

const rowsOf = (table: Buffer, bytes: number): Buffer[] =>
  Array.from({ length: Math.floor(table.length / bytes) }, (_, i) => table.subarray(i * bytes, (i + 1) * bytes));
