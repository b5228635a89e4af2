import { concat } from "@conun/vm/internal";
import { storageError } from "../errors.ts";

const WORD = 4;

/** Bytes of a chunk with these input regions. */
export function inputsChunkSize(count: number, regionBytes: number): number {
  return WORD + WORD * count + regionBytes;
}

/** The bytes in front of input regions of these lengths. */
export function inputsChunkHeader(lengths: readonly number[]): Uint8Array {
  const view = new DataView(new ArrayBuffer(inputsChunkSize(lengths.length, 0)));
  for (const [i, word] of [lengths.length, ...lengths].entries()) view.setUint32(WORD * i, word, true);
  return new Uint8Array(view.buffer);
}

/** Puts input regions into one chunk: `docs/design/formats.md`, section 7. */
export function encodeInputsChunk(regions: readonly Uint8Array[]): Uint8Array {
  return concat([inputsChunkHeader(regions.map(({ length }) => length)), ...regions]);
}

/**
 * The input regions of a chunk, of untrusted origin, as views into it.
 *
 * @throws StorageError `STORAGE_CORRUPT` if the lengths do not add up to the chunk exactly.
 */
export function decodeInputsChunk(chunk: Uint8Array): Uint8Array[] {
  if (chunk.length < WORD) throw malformed("it is shorter than its count");
  const view = new DataView(chunk.buffer, chunk.byteOffset, chunk.byteLength);
  const count = view.getUint32(0, true);
  let at = inputsChunkSize(count, 0);
  if (at > chunk.length) throw malformed(`it has no room for ${count} lengths`);
  const regions: Uint8Array[] = [];
  for (let i = 0; i < count; i++) {
    const end = at + view.getUint32(WORD * (i + 1), true);
    if (end > chunk.length) throw malformed(`input ${i} ends beyond it`);
    regions.push(chunk.subarray(at, end));
    at = end;
  }
  if (at !== chunk.length) throw malformed(`${chunk.length - at} bytes follow its last input`);
  return regions;
}

function malformed(why: string): Error {
  return storageError("STORAGE_CORRUPT", `Not a chunk of inputs: ${why}.`);
}
