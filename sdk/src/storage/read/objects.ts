import { type Hex, type ResultLeaf, resultTree, toHex } from "@conun/vm";
import type { JobSpec } from "../../protocol/market.ts";
import { decodeJobManifest, type JobManifest, MAX_MANIFEST_BYTES, manifestDigest } from "../codec/manifest.ts";
import { decodeOutputsBundle, leavesOf, outputsBundleSize, type TaskResult } from "../codec/outputs-bundle.ts";
import { type Attempt, allFailed, StorageError, storageError } from "../errors.ts";
import { parseManifestUri } from "../manifest-uri.ts";
import { MAX_PROGRAM_BYTES } from "../signals.ts";
import type { GetOptions, Storage, Stored } from "../storage.ts";

/** Options of the checked readers; the limit in bytes is theirs. */
export type FetchOptions = Omit<GetOptions, "maxBytes">;

/**
 * A job manifest by its URI.
 *
 * @param job The job's specification, or only its manifest digest: see {@link decodeJobManifest}.
 * @throws StorageError, `STORAGE_WRONG_ROOT` if what it leads to has another digest.
 */
export async function fetchJobManifest(
  uri: string | readonly string[],
  job: JobSpec | Hex,
  storage: Storage,
  options: FetchOptions = {},
): Promise<JobManifest> {
  const [digest, spec] = typeof job === "string" ? [job, undefined] : [job.manifestDigest, job];
  return fetchChecked("The job manifest", uri, storage, { ...options, maxBytes: MAX_MANIFEST_BYTES }, (bytes) => {
    if (manifestDigest(bytes) !== digest.toLowerCase()) throw wrong("The job manifest", digest);
    return decodeJobManifest(bytes, spec);
  });
}

/**
 * A program as its author wrote it. It is not bound by a root: pin it and compare the program id.
 *
 * @param program CID and size from the job manifest.
 * @throws StorageError, `STORAGE_TOO_LARGE` beyond `maxBytes` (640 MiB by default).
 */
export async function fetchProgram(program: Stored, storage: Storage, options: GetOptions = {}): Promise<Uint8Array> {
  const maxBytes = Math.min(options.maxBytes ?? MAX_PROGRAM_BYTES, MAX_PROGRAM_BYTES);
  if (program.size > maxBytes) {
    throw storageError("STORAGE_TOO_LARGE", `The program has ${program.size} bytes, more than ${maxBytes}.`);
  }
  const bytes = await storage.get(program.cid, { ...options, maxBytes });
  if (bytes.length === program.size) return bytes;
  throw storageError("STORAGE_CORRUPT", `The program has ${bytes.length} bytes; its manifest says ${program.size}.`);
}

/** What the chain says about the results of a batch. */
export interface ExpectedOutputs {
  readonly resultRoot: Hex;
  /** Index of the batch's first task in the job. */
  readonly firstTask: number;
  /** Tasks of the batch. */
  readonly count: number;
  /** Most bytes that a task may write: the limit of the job's specification. */
  readonly outputLimit: number;
}

/** The results of a batch, checked against the root on chain. */
export interface CheckedOutputs {
  readonly firstTask: number;
  readonly results: readonly TaskResult[];
  /** Leaves of the result tree, for proofs. */
  readonly leaves: readonly ResultLeaf[];
  readonly totalSteps: bigint;
}

/**
 * The results of a batch by the URI of its reveal (`hint`), or by those of several replicas that agree.
 *
 * @throws StorageError that tells why each of them failed; `STORAGE_WRONG_ROOT` if results hash to another root.
 */
export async function fetchOutputs(
  uri: string | readonly string[],
  expected: ExpectedOutputs,
  storage: Storage,
  options: FetchOptions = {},
): Promise<CheckedOutputs> {
  const { resultRoot, firstTask, count, outputLimit } = expected;
  const maxBytes = outputsBundleSize(count, count * outputLimit);
  return fetchChecked(`Outputs of tasks ${firstTask}+${count}`, uri, storage, { ...options, maxBytes }, (bytes) => {
    const bundle = decodeOutputsBundle(bytes);
    if (bundle.firstTask !== firstTask || bundle.results.length !== count) throw wrong("The bundle", resultRoot);
    const leaves = leavesOf(bundle);
    const { root, totalSteps } = resultTree(leaves);
    if (toHex(root) !== resultRoot.toLowerCase()) throw wrong("The bundle", resultRoot);
    return { ...bundle, leaves, totalSteps };
  });
}

/** Content by the first manifest URI that leads to bytes which `check` accepts. */
function fetchChecked<T>(
  what: string,
  uri: string | readonly string[],
  storage: Storage,
  options: GetOptions,
  check: (bytes: Uint8Array) => T,
): Promise<T> {
  const read = async (cid: string, named: readonly string[]): Promise<T> => {
    const providers = [...new Set([...named, ...(options.providers ?? [])])];
    return check(await storage.get(cid, { ...options, providers }));
  };
  return byFirstUri(what, typeof uri === "string" ? [uri] : uri, read, options.signal);
}

/**
 * What `read` gives for the first manifest URI where it throws no StorageError.
 *
 * @throws StorageError that tells why each of them failed; the signal's reason.
 */
export async function byFirstUri<T>(
  what: string,
  uris: readonly string[],
  read: (cid: string, providers: readonly string[]) => Promise<T>,
  signal: AbortSignal | undefined,
): Promise<T> {
  const attempts: Attempt[] = [];
  for (const [cid, providers] of providersByCid(uris, attempts)) {
    try {
      return await read(cid, providers);
    } catch (error) {
      signal?.throwIfAborted();
      if (!(error instanceof StorageError)) throw error;
      attempts.push({ from: cid, error });
    }
  }
  const [only] = attempts;
  throw attempts.length === 1 && only !== undefined ? only.error : allFailed(what, attempts);
}

/** Replicas that agree store the same bytes: their places are tried together. */
function providersByCid(uris: readonly string[], attempts: Attempt[]): Map<string, string[]> {
  const byCid = new Map<string, string[]>();
  for (const text of uris) {
    try {
      const { cid, providers } = parseManifestUri(text);
      byCid.set(cid, [...(byCid.get(cid) ?? []), ...providers]);
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      attempts.push({ from: "A manifest URI", error });
    }
  }
  return byCid;
}

function wrong(what: string, root: Hex): StorageError {
  return storageError("STORAGE_WRONG_ROOT", `${what} does not hash to ${root}.`);
}
