import { rename, rm, stat, writeFile } from "node:fs/promises";
import type { Hex } from "@conun/vm";
import { sleep } from "../../abort.ts";
import { failure } from "../../errors/failure.ts";
import { decryptBlob, encryptedBlobSize } from "../../private/blobs.ts";
import type { ImageBlob } from "../../runtimes/container-program.ts";
import type { LoadOptions } from "../../runtimes/runtime.ts";
import { StorageError } from "../../storage/errors.ts";
import { streamObject } from "../../storage/read/stream.ts";
import type { Storage, Stored } from "../../storage/storage.ts";
import { temporaryBeside } from "../atomic.ts";
import { noteStreamed } from "../garbage.ts";
import { type ByteStream, fileStream, measure, verified } from "./image.ts";

const RETRY_MS = 1_000;

const sizeOf = async (path: string): Promise<number> => (await stat(path).catch(() => undefined))?.size ?? 0;

/**
 * Fetches a blob of untrusted origin as a stream, and decrypts it if it has a key. The file appears only after its digest and size were checked. A download
 * that breaks off stays in `FILE.partial`, and the next call continues it. Only one call at a time may write a file.
 *
 * @throws ConunError `IMAGE_INVALID`; StorageError; what the file system throws.
 */
export async function fetchImageBlob(blob: ImageBlob, file: string, options: LoadOptions): Promise<void> {
  const { signal } = options;
  const { key, size, stored } = blob;
  if (stored.size !== (key === undefined ? size : encryptedBlobSize(size))) {
    throw failure("IMAGE_INVALID", `The blob ${blob.digest} has ${size} bytes, but ${stored.size} are stored for it.`);
  }
  const partial = `${file}.partial`;
  const plain = key === undefined ? partial : temporaryBeside(file);
  const isResumed = (await sizeOf(partial)) > 0;
  await download(stored, partial, options);
  try {
    if (key === undefined) await measure(verified(fileStream(partial), blob), signal);
    else {
      const content = decryptBlob({ key: key as Hex, size }, fileStream(partial));
      await writeFile(plain, verified(content, blob), { signal, flush: true });
    }
    await rename(plain, file);
  } catch (error) {
    if (plain !== partial) await rm(plain, { force: true });
    signal?.throwIfAborted();
    await rm(partial, { force: true });
    // The part that was already here may be damaged.
    if (isResumed) return fetchImageBlob(blob, file, options);
    throw error;
  }
  await rm(partial, { force: true });
}

async function* noted(content: ByteStream): ByteStream {
  for await (const part of content) {
    noteStreamed(part.length);
    yield part;
  }
}

/** Appends what a file lacks of an object. After a broken connection it tries again, as long as attempts make progress. */
async function download(stored: Stored, path: string, options: LoadOptions): Promise<void> {
  const { storage, providers, signal, getImageBlock = (_, fetch) => fetch() } = options;
  const get: Storage["get"] = (cid, given) => getImageBlock(cid, () => storage.get(cid, given), stored.cid);
  for (;;) {
    const offset = await sizeOf(path);
    try {
      const rest = streamObject(stored, { get }, { offset, providers, signal });
      return await writeFile(path, noted(rest), { flag: "a", flush: true });
    } catch (error) {
      const isBroken = error instanceof StorageError && /_(UNREACHABLE|TIMEOUT)$/.test(error.code);
      if (!isBroken || (await sizeOf(path)) === offset) throw error;
      await sleep(RETRY_MS, signal);
    }
  }
}
