/** Unpacks gzip files of untrusted origin. `DecompressionStream` refuses files with several members, such as BGZF. */
import { concat } from "@conun/vm/internal";
import { crc32 } from "../../files/archive.ts";
import type { ByteReader } from "./byte-reader.ts";

/** So many bytes unpack to at most 16 MiB. */
const STEP_BYTES = 2 ** 14;
const TRAILER_BYTES = 8;
const HEADER = Uint8Array.of(0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0);

/** The file is damaged, or unpacks to more than its limit. */
export class UnreadableGzip extends Error {}

export const isGzip = (head: Uint8Array): boolean => HEADER.subarray(0, 3).every((byte, i) => head[i] === byte);

/** The bytes to which a file of this size may unpack. */
export const unpackedLimit = (size: number): number => Math.max(256 * 2 ** 20, 256 * size);

/** The content of all members. It is valid only if the stream ends without an error. @throws UnreadableGzip */
export async function* gunzip(packed: ByteReader, limit: number): AsyncGenerator<Uint8Array> {
  const { Gunzip } = await import("fflate");
  const pieces: Uint8Array[] = [];
  let member = { crc: 0, size: 0 };
  let unpacked = 0;
  /** The last bytes that were pushed, and their offset in the file. */
  let recent: Uint8Array = new Uint8Array(0);
  let recentAt = 0;
  let checkedUntil = 0;
  const inflater = new Gunzip((piece) => {
    member = { crc: crc32(piece, member.crc), size: member.size + piece.length };
    unpacked += piece.length;
    if (unpacked > limit) throw new UnreadableGzip();
    pieces.push(piece);
  });
  // fflate skips a member's trailer, but a file with a wrong one is useless to whoever gets it.
  inflater.onmember = (offset) => {
    const trailer = new DataView(recent.buffer, recent.byteOffset + offset - TRAILER_BYTES - recentAt, TRAILER_BYTES);
    if (trailer.getUint32(0, true) !== member.crc || trailer.getUint32(4, true) !== member.size % 2 ** 32)
      throw new UnreadableGzip();
    member = { crc: 0, size: 0 };
    checkedUntil = offset;
  };
  const push = (bytes: Uint8Array): void => {
    const kept = recent.subarray(-STEP_BYTES);
    recentAt += recent.length - kept.length;
    recent = concat([kept, bytes]);
    try {
      inflater.push(bytes);
    } catch (cause) {
      throw new UnreadableGzip(undefined, { cause });
    }
  };
  let size = 0;
  for (let bytes = await packed.read(STEP_BYTES); bytes.length > 0; bytes = await packed.read(STEP_BYTES)) {
    size += bytes.length;
    push(bytes);
    // A header without an end would be kept in memory.
    if (pieces.length === 0 && bytes.length === STEP_BYTES) throw new UnreadableGzip();
    yield* pieces.splice(0);
  }
  // A further header shows whether the last member ends where the file does.
  push(HEADER);
  if (checkedUntil !== size) throw new UnreadableGzip();
  yield* pieces;
}
