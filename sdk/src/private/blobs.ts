// Programs and image layers of private jobs, encrypted as streams in constant memory.
import type { Hex } from "@conun/vm";
import { concat, toBytes } from "@conun/vm/internal";
import { LEAF_BYTES } from "../storage/cid.ts";
import { storageError } from "../storage/errors.ts";
import { CIPHER_OVERHEAD_BYTES, Cipher, paddedLength } from "./cipher.ts";

/** Plaintext of one chunk. Encrypted, it fills one block of storage. */
export const CHUNK_BYTES: number = LEAF_BYTES - CIPHER_OVERHEAD_BYTES;

type Source = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** A blob's key, and the bytes of its plaintext. */
export interface BlobKey {
  readonly key: Hex;
  readonly size: number;
}

/** Bytes of the ciphertext of a blob of this size. */
export function encryptedBlobSize(size: number): number {
  const padded = paddedLength(size);
  return padded + Math.ceil(padded / CHUNK_BYTES) * CIPHER_OVERHEAD_BYTES;
}

/**
 * Pads and encrypts a blob. The same key and content give the same bytes.
 *
 * @throws StorageError `STORAGE_BAD_INPUT` if the source does not have `size` bytes.
 */
export async function* encryptBlob({ key, size }: BlobKey, source: Source): AsyncGenerator<Uint8Array> {
  const cipher = await Cipher.of(toBytes(key));
  const padded = paddedLength(size);
  let index = 0;
  const encryptNext = (parts: readonly Uint8Array[]): Promise<Uint8Array> => {
    const length = Math.min(CHUNK_BYTES, padded - index * CHUNK_BYTES);
    return cipher.encrypt({ purpose: "blob", index: index++ }, parts, length);
  };
  const wrongSize = (): Error => storageError("STORAGE_BAD_INPUT", `The blob to encrypt does not have ${size} bytes.`);
  for await (const chunk of chunksOf(source, CHUNK_BYTES, size, wrongSize)) yield await encryptNext([chunk]);
  while (index * CHUNK_BYTES < padded) yield await encryptNext([]);
}

/**
 * Decrypts a blob. Each piece is authentic, but the blob is complete only if the stream ends without an error.
 *
 * @param first The chunk with which the source begins.
 * @throws StorageError `STORAGE_CORRUPT` for another key, and for changed, reordered, missing or additional bytes.
 */
export async function* decryptBlob({ key, size }: BlobKey, source: Source, first = 0): AsyncGenerator<Uint8Array> {
  const cipher = await Cipher.of(toBytes(key));
  const corrupt = (): Error => storageError("STORAGE_CORRUPT", "An encrypted blob does not match its key and size.");
  let index = first;
  for await (const chunk of chunksOf(source, LEAF_BYTES, encryptedBlobSize(size) - first * LEAF_BYTES, corrupt)) {
    const plain = await cipher.decrypt({ purpose: "blob", index }, chunk);
    if (plain === undefined) throw corrupt();
    const left = size - index++ * CHUNK_BYTES;
    if (left > 0) yield plain.subarray(0, left);
  }
}

/** All that {@link encryptBlob} or {@link decryptBlob} gives, in memory. */
export async function wholeOf(stream: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const pieces: Uint8Array[] = [];
  for await (const piece of stream) pieces.push(piece);
  return concat(pieces);
}

/** A source of exactly `total` bytes, in chunks of `length` but for the last. */
async function* chunksOf(
  source: Source,
  length: number,
  total: number,
  wrongTotal: () => Error,
): AsyncGenerator<Uint8Array> {
  let left = total;
  let chunk = new Uint8Array(Math.min(length, left));
  let filled = 0;
  for await (let piece of source) {
    if (piece.length > left) throw wrongTotal();
    while (piece.length > 0) {
      const taken = Math.min(piece.length, chunk.length - filled);
      chunk.set(piece.subarray(0, taken), filled);
      piece = piece.subarray(taken);
      filled += taken;
      left -= taken;
      if (filled < chunk.length) continue;
      yield chunk;
      chunk = new Uint8Array(Math.min(length, left));
      filled = 0;
    }
  }
  if (left > 0) throw wrongTotal();
}
