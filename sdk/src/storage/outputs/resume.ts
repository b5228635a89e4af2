import { toHex } from "@conun/vm";
import { checkpointPart, concat, MAX_CHECKPOINT_BYTES, resumePrefix } from "@conun/vm/internal";
import { LEAF_BYTES } from "../cid.ts";
import { inputsChunkHeader } from "../codec/inputs-chunk.ts";
import { StorageError, storageError } from "../errors.ts";
import type { GetOptions, OutputRef, PutOptions, ResumeChunk, Storage, Stored } from "../storage.ts";
import { MAX_JOINED_BUNDLE } from "./join.ts";
import { StoredBundle } from "./stored-bundle.ts";

const DOWNLOAD_MS = 600_000;

/**
 * Stores the inputs chunk of one task that resumes an output of a bundle. Its content is not inspected: a wrong checkpoint
 * is the program's to refuse.
 *
 * @param put Stores the pieces. They end where the bundle's blocks do, so a storage that keeps them as blocks shares those.
 * @throws StorageError `STORAGE_BAD_INPUT` if there is no such output, `STORAGE_TOO_LARGE`, and what `put` throws.
 */
export async function storeResumed(
  bundle: StoredBundle,
  position: number,
  put: (pieces: AsyncIterable<Uint8Array>) => Promise<Stored>,
): Promise<ResumeChunk> {
  const { offset, length } = await bundle.locate(position);
  if (length > MAX_CHECKPOINT_BYTES) {
    throw storageError("STORAGE_TOO_LARGE", `A checkpoint has at most ${MAX_CHECKPOINT_BYTES} bytes, not ${length}.`);
  }
  const prefix = resumePrefix(length);
  const parts: Uint8Array[] = [];
  async function* pieces(): AsyncGenerator<Uint8Array> {
    yield concat([inputsChunkHeader([prefix.length + length]), prefix]);
    let rest: Uint8Array = new Uint8Array(0);
    for (let at = offset, end = offset + length; at < end;) {
      const piece = await bundle.read(at, Math.min(end - at, LEAF_BYTES - (at % LEAF_BYTES)));
      at += piece.length;
      // A part is as long as the prefix, except the last.
      for (rest = concat([rest, piece]); rest.length >= (at < end ? prefix.length : 1);) {
        parts.push(checkpointPart(rest.subarray(0, prefix.length), length));
        rest = rest.subarray(prefix.length);
      }
      yield piece;
    }
  }
  const { cid, size } = await put(pieces());
  return { cid, size, parts: toHex(concat(parts)) };
}

/** Has the storage make the chunk that resumes an output. If it cannot, the bundle is downloaded and the chunk uploaded. */
export async function resumeOutput(
  storage: Storage,
  output: OutputRef,
  { providers, ...options }: PutOptions & Pick<GetOptions, "providers">,
): Promise<ResumeChunk> {
  try {
    if (storage.resumeOutput !== undefined) return await storage.resumeOutput(output, options);
  } catch (error) {
    // Another provider may have the bundle.
    if (!(error instanceof StorageError && error.code === "STORAGE_NOT_FOUND")) throw error;
  }
  const reading = { providers, maxBytes: MAX_JOINED_BUNDLE, timeout: DOWNLOAD_MS, signal: options.signal };
  const bytes = await storage.get(output.bundle, reading);
  const bundle = await StoredBundle.open(bytes.length, async (at, length) => bytes.subarray(at, at + length));
  return storeResumed(bundle, output.position, (pieces) => storage.put(pieces, options));
}
