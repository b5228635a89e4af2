import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import type { Hex } from "@conun/vm";
import * as z from "zod/mini";
import type { StoredFile } from "../../files/stored-file.ts";
import { encryptBlob } from "../../private/blobs.ts";
import { type PutBlock, writeFile } from "../../storage/blocks/write-file.ts";
import { LEAF_BYTES, rawCid } from "../../storage/cid.ts";
import { storageError } from "../../storage/errors.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import { noteStreamed } from "../garbage.ts";
import { hasSettled, readRecord, writeRecord } from "../images/records.ts";
import { rawPath } from "../raw-path.ts";

export interface TransferOptions extends AbortOptions {
  /** Called with increments, which add up to the size of the content. */
  readonly onBytes?: ((bytes: number) => void) | undefined;
}

export interface DescribeOptions extends TransferOptions {
  /** Gives the key for the CID of a plaintext. With it, files are encrypted. */
  readonly keyOf?: ((plainCid: string) => Promise<Hex>) | undefined;
}

type Unhashed = Omit<StoredFile, "cid">;

/** Smaller files are read about as fast as a record. */
const REMEMBERED_BYTES = 256 * 1024;
const recordSchema = z.object({ stamp: z.string(), cid: z.string() });

export const changedError = (path: string): Error =>
  storageError(
    "STORAGE_BAD_INPUT",
    `${path} has changed while it was in use.`,
    undefined,
    "Try again when nothing writes to it.",
  );

/** The bytes of a local file as they are stored. */
export function storedContent(
  path: string,
  { key, size }: Unhashed,
  { onBytes }: TransferOptions,
): AsyncIterable<Uint8Array> {
  async function* read(): AsyncGenerator<Uint8Array> {
    let left = size;
    for await (const part of createReadStream(rawPath(path), { highWaterMark: Math.min(LEAF_BYTES, size + 1) })) {
      left -= part.length;
      if (left < 0) break;
      yield part;
      noteStreamed(part.length);
      onBytes?.(part.length);
    }
    if (left !== 0) throw changedError(path);
  }
  return key === undefined ? read() : encryptBlob({ key, size }, read());
}

/** Cuts a local file into the blocks that are stored, and returns its CID. */
export async function cutFile(
  path: string,
  file: Unhashed,
  options: TransferOptions,
  putBlock: PutBlock = async () => undefined,
): Promise<string> {
  return (await writeFile(storedContent(path, file, options), putBlock, { signal: options.signal, concurrency: 1 }))
    .cid;
}

/** The stored content of a local file of one block. @throws StorageError `STORAGE_BAD_INPUT` if it has changed. */
export async function readSmallFile(path: string, file: StoredFile): Promise<Uint8Array> {
  const content = await buffer(storedContent(path, file, {}));
  if (String(await rawCid(content)) !== file.cid) throw changedError(path);
  return content;
}

/** What a local file will be in storage. A large file is read again only if its size, times or inode have changed. */
export const describeFile = (path: string, options: DescribeOptions = {}): Promise<StoredFile> =>
  describe(path, options, true);

/** Like {@link describeFile} for a temporary file, which is not remembered. */
export const hashFile = (path: string, options: DescribeOptions = {}): Promise<StoredFile> =>
  describe(path, options, false);

async function stateOf(path: string): Promise<{ size: number; stamp: string; isSettled: boolean }> {
  const { dev, ino, size, mtimeNs, ctimeNs, ctimeMs } = await stat(rawPath(path), { bigint: true });
  const isSettled = hasSettled(Number(ctimeMs));
  return { size: Number(size), stamp: [dev, ino, size, mtimeNs, ctimeNs].join(), isSettled };
}

async function describe(path: string, options: DescribeOptions, remembers: boolean): Promise<StoredFile> {
  const { keyOf, signal } = options;
  const { size, stamp, isSettled } = await stateOf(path);
  const isRemembered = remembers && isSettled && size >= REMEMBERED_BYTES;

  async function cidOf(key: Hex | undefined, reading: TransferOptions): Promise<string> {
    const name = ["file", resolve(path), key];
    const known = isRemembered ? await readRecord(name, recordSchema) : undefined;
    if (known?.stamp === stamp) {
      reading.onBytes?.(size);
      return known.cid;
    }
    const cid = await cutFile(path, { size, key }, reading);
    if ((await stateOf(path)).stamp !== stamp) throw changedError(path);
    if (isRemembered) await writeRecord(name, { stamp, cid });
    return cid;
  }

  if (keyOf === undefined) return { cid: await cidOf(undefined, options), size };
  const key = await keyOf(await cidOf(undefined, { signal }));
  return { cid: await cidOf(key, options), size, key };
}
