import { type Hex, toHex } from "@conun/vm";
import { contentCid } from "../blocks/write-file.ts";
import { LEAF_BYTES } from "../cid.ts";
import { encodeJobManifest, type ManifestFields, manifestDigest } from "../codec/manifest.ts";
import { bundleTree, encodeOutputsBundle, type OutputsBundle } from "../codec/outputs-bundle.ts";
import { StorageError, storageError } from "../errors.ts";
import { buildManifestUri } from "../manifest-uri.ts";
import { limitsForNewJob } from "../protocol.ts";
import { MAX_PROGRAM_BYTES } from "../signals.ts";
import type { Content, PutOptions, Storage, Stored } from "../storage.ts";

/** Something stored, with the text that leads others to it. */
export interface Published extends Stored {
  /** CID and places to ask: what goes on chain. */
  readonly hint: string;
}

/**
 * Stores a program as its author wrote it. Of a large one a service gets only what it lacks: most of a script is its engine.
 *
 * @param onProgress Called with the bytes that are on their way or stored, now and then.
 * @throws StorageError `STORAGE_TOO_LARGE` beyond 640 MiB, and what the storage throws.
 */
export async function publishProgram(
  program: Uint8Array,
  storage: Storage,
  options?: PutOptions,
  onProgress?: (bytes: number) => void,
): Promise<Stored> {
  if (program.length > MAX_PROGRAM_BYTES) {
    throw storageError("STORAGE_TOO_LARGE", `The program has ${program.length} bytes, more than ${MAX_PROGRAM_BYTES}.`);
  }
  const isSmall = program.length <= LEAF_BYTES;
  const cid = isSmall ? undefined : (options?.cid ?? (await contentCid(program)));
  const open = (): Content => (isSmall || onProgress === undefined ? program : told(program, onProgress));
  const stored = await putMissing(open, storage, { ...options, cid });
  onProgress?.(program.length);
  return stored;
}

/** Sends only the blocks that a service lacks, or all of them if it drops one of the others meanwhile. */
export function putMissing(open: () => Content, storage: Storage, options: PutOptions): Promise<Stored> {
  const put = (): Promise<Stored> =>
    storage.put(open(), { ...options, onlyMissing: true }).catch((error: unknown) => {
      if (!(error instanceof StorageError) || error.code !== "STORAGE_NOT_FOUND") throw error;
      return storage.put(open(), { ...options, onlyMissing: false, cid: undefined });
    });
  return storage.hold?.(put, options.signal) ?? put();
}

/** Bytes as a stream, which a storage reads as fast as it stores them. */
async function* told(bytes: Uint8Array, onRead: (bytes: number) => void): AsyncGenerator<Uint8Array> {
  for (let from = 0; from < bytes.length; from += LEAF_BYTES) {
    onRead(from);
    yield bytes.subarray(from, from + LEAF_BYTES);
  }
}

/** Stores a job manifest. Throws StorageError, `STORAGE_BAD_INPUT` if it does not follow the format. */
export async function publishJobManifest(
  manifest: ManifestFields,
  storage: Storage,
  options?: PutOptions,
): Promise<Published & { readonly digest: Hex }> {
  const bytes = encodeJobManifest(manifest);
  await limitsForNewJob(storage, options);
  return { ...(await publish(bytes, storage, options)), digest: manifestDigest(bytes) };
}

/** Stores the results of a batch. */
export async function publishOutputs(
  bundle: OutputsBundle,
  storage: Storage,
  options?: PutOptions,
): Promise<Published & { readonly resultRoot: Hex; readonly totalSteps: bigint }> {
  const { root, totalSteps } = bundleTree(bundle);
  const published = await publish(encodeOutputsBundle(bundle), storage, options);
  return { ...published, resultRoot: toHex(root), totalSteps };
}

async function publish(bytes: Uint8Array, storage: Storage, options: PutOptions = {}): Promise<Published> {
  const stored = await storage.put(bytes, options);
  const providers = await storage.addresses({ signal: options.signal });
  return { ...stored, hint: buildManifestUri({ cid: stored.cid, providers }) };
}
