import type { JobSpec } from "@conun/sdk";
import { describeProgram, MAX_CONTAINER_PROGRAM_BYTES, type ProgramTraits, WASM_TRAITS } from "@conun/sdk/runtimes";
import { buildManifestUri, fetchJobManifest, parseManifestUri, type Storage, StorageError } from "@conun/sdk/storage";

const LIMITS = { timeout: 10_000, maxBytes: MAX_CONTAINER_PROGRAM_BYTES } as const;
const OUTAGES: readonly string[] = ["STORAGE_UNREACHABLE", "STORAGE_TIMEOUT"];

/**
 * The traits of a public job's program, from this validator's own storage: the providers in the hint are a user's choice.
 *
 * @returns Undefined if the program is not there, or is not the job's.
 * @throws StorageError while the storage is down or too slow.
 */
export async function storedTraits(storage: Storage, spec: JobSpec, hint: string): Promise<ProgramTraits | undefined> {
  try {
    const uri = buildManifestUri({ cid: parseManifestUri(hint).cid, providers: [] });
    const { program } = await fetchJobManifest(uri, spec.manifestDigest, storage, LIMITS);
    if (program.size > MAX_CONTAINER_PROGRAM_BYTES) return WASM_TRAITS;
    const { traits, id = spec.programId } = describeProgram(await storage.get(program.cid, LIMITS));
    return id === spec.programId ? traits : undefined;
  } catch (error) {
    if (error instanceof StorageError && OUTAGES.includes(error.code)) throw error;
    return undefined;
  }
}
