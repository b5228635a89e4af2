// A task's input or output file in storage: docs/design/formats.md, "Files of container tasks".
import type { Hex } from "@conun/vm";
import { eitherSignal } from "../abort.ts";
import { transferLimit } from "../outages/limit.ts";
import { throughOutage } from "../outages/retry.ts";
import { LEAF_BYTES } from "../storage/cid.ts";
import { StorageError, storageError } from "../storage/errors.ts";
import { streamObject } from "../storage/read/stream.ts";
import type { GetOptions, Storage } from "../storage/storage.ts";

export interface StoredFile {
  /** Of the content, or of its ciphertext if there is a `key`. */
  readonly cid: string;
  /** Bytes of the content, before encryption. */
  readonly size: number;
  readonly key?: Hex | undefined;
}

/** Where stored files are read. */
export interface FileSource extends Pick<GetOptions, "providers" | "signal"> {
  readonly storage: Storage;
}

/** Says what a missing block means. Other errors are returned as they are. */
export function explainIfGone(error: unknown): unknown {
  if (!(error instanceof StorageError) || error.code !== "STORAGE_NOT_FOUND") return error;
  const message = "A file of this job is not in storage: it was freed, has expired, or never arrived.";
  return storageError(error.code, message, error, "Run the job's original command again.");
}

/** Streams a file's verified content. It is complete only if the stream ends without an error. @throws StorageError */
export async function* readStoredFile(
  { cid, size, key }: StoredFile,
  { storage, providers, signal: given }: FileSource,
  offset = 0,
): AsyncGenerator<Uint8Array> {
  const ended = new AbortController();
  const signal = eitherSignal(ended, given);
  const seconds = transferLimit(providers);
  const get: Storage["get"] = (block, options) => throughOutage(() => storage.get(block, options), signal, { seconds });
  const read = (stored: number, from: number): AsyncGenerator<Uint8Array> =>
    streamObject({ cid, size: stored }, { get }, { providers, signal, offset: from });
  try {
    if (key === undefined) return yield* read(size, offset);
    const { CHUNK_BYTES, decryptBlob, encryptedBlobSize } = await import("../private/blobs.ts");
    const chunk = Math.floor(offset / CHUNK_BYTES);
    let skipped = offset % CHUNK_BYTES;
    for await (const part of decryptBlob({ key, size }, read(encryptedBlobSize(size), chunk * LEAF_BYTES), chunk)) {
      yield part.subarray(skipped);
      skipped = 0;
    }
  } catch (error) {
    throw explainIfGone(error);
  } finally {
    // Blocks are fetched ahead.
    ended.abort();
  }
}
