/**
 * The standard input and output of a task that runs several calls. python/src/conun/remote/bundle.py has the other side.
 * Both are a mark, a count, and that many parts behind their lengths. Numbers have four bytes and are big-endian.
 */

import type { Hex } from "@conun/sdk";

const MARK = Buffer.from("\0conun bundle 1\0");
const NUMBER_BYTES = 4;

function numberBytes(value: number): Buffer {
  const bytes = Buffer.alloc(NUMBER_BYTES);
  bytes.writeUInt32BE(value);
  return bytes;
}

export const encodeParts = (parts: readonly Uint8Array[]): Uint8Array =>
  Buffer.concat([MARK, numberBytes(parts.length), ...parts.flatMap((part) => [numberBytes(part.length), part])]);

/** @returns Undefined unless the bytes are exactly one list of parts. */
export function decodeParts(given: Uint8Array): Uint8Array[] | undefined {
  const bytes = Buffer.from(given.buffer, given.byteOffset, given.length);
  let at = MARK.length + NUMBER_BYTES;
  if (bytes.length < at || !MARK.equals(bytes.subarray(0, MARK.length))) return undefined;
  const parts: Uint8Array[] = [];
  while (at + NUMBER_BYTES <= bytes.length) {
    const start = at + NUMBER_BYTES;
    at = start + bytes.readUInt32BE(at);
    parts.push(bytes.subarray(start, at));
  }
  return at === bytes.length && parts.length === bytes.readUInt32BE(MARK.length) ? parts : undefined;
}

/** Each call has two parts: its seed as text, and its standard input. The output has one for each call that has run. */
export const bundleOf = (calls: readonly { readonly seed: Hex; readonly stdin: Uint8Array }[]): Uint8Array =>
  encodeParts(calls.flatMap(({ seed, stdin }) => [Buffer.from(seed), stdin]));
