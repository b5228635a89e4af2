// A task's standard output and files in one piece: the ZIP archive that `taskFiles` reads.
import { concat } from "@conun/vm/internal";

const LOCAL_BYTES = 30;
const CENTRAL_BYTES = 46;
const END_BYTES = 22;
const MARK = new TextEncoder().encode("/out");
const CRC_TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit++) value = (value >>> 1) ^ (value & 1 ? 0xedb88320 : 0);
  return value;
});

export interface ArchiveEntry {
  /** A folder's ends with a slash. */
  readonly name: Uint8Array;
  readonly content: Uint8Array;
}

/** Browsers have no function for it. @param before The checksum of the preceding bytes. */
export function crc32(bytes: Uint8Array, before = 0): number {
  let crc = ~before;
  for (let at = 0; at < bytes.length; at++)
    crc = (CRC_TABLE[(crc ^ (bytes[at] as number)) & 255] as number) ^ (crc >>> 8);
  return ~crc >>> 0;
}

/** The bytes that {@link withArchive} adds to standard output. */
export function archiveBytes(entries: readonly { readonly name: Uint8Array; readonly size: number }[]): number {
  const end = entries.length === 0 ? 0 : END_BYTES + MARK.length;
  return entries.reduce((sum, { name, size }) => sum + LOCAL_BYTES + CENTRAL_BYTES + 2 * name.length + size, end);
}

/** Appends an uncompressed archive without times, unless it is empty. Its offsets count from the start of `stdout`. */
export function withArchive(stdout: Uint8Array, entries: readonly ArchiveEntry[]): Uint8Array {
  if (entries.length === 0) return stdout;
  const files = [stdout];
  const directory: Uint8Array[] = [];
  let offset = stdout.length;
  let directoryBytes = 0;
  for (const { name, content } of entries) {
    const local = new DataView(new ArrayBuffer(LOCAL_BYTES));
    local.setUint32(0, 0x04034b50, true);
    local.setUint16(4, 10, true); // version needed
    local.setUint16(6, 0x800, true); // names are UTF-8
    local.setUint16(12, 0x21, true); // 1980-01-01
    local.setUint32(14, crc32(content), true);
    local.setUint32(18, content.length, true);
    local.setUint32(22, content.length, true);
    local.setUint16(26, name.length, true);
    const central = new DataView(new ArrayBuffer(CENTRAL_BYTES));
    central.setUint32(0, 0x02014b50, true);
    new Uint8Array(central.buffer).set(new Uint8Array(local.buffer, 4), 6);
    central.setUint32(42, offset, true);
    files.push(new Uint8Array(local.buffer), name, content);
    directory.push(new Uint8Array(central.buffer), name);
    offset += LOCAL_BYTES + name.length + content.length;
    directoryBytes += CENTRAL_BYTES + name.length;
  }
  const end = new DataView(new ArrayBuffer(END_BYTES));
  end.setUint32(0, 0x06054b50, true);
  end.setUint16(8, entries.length, true);
  end.setUint16(10, entries.length, true);
  end.setUint32(12, directoryBytes, true);
  end.setUint32(16, offset, true);
  end.setUint16(20, MARK.length, true);
  return concat([...files, ...directory, new Uint8Array(end.buffer), MARK]);
}
