import type { Hex, PinnedProgram } from "@conun/vm";
import { ProgramRefused } from "@conun/vm";
import { fetchWithCredentials, withoutCredentials } from "../../credentials.ts";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import type { StoredFile } from "../../files/stored-file.ts";
import { pinAnew } from "../../pinning.ts";
import type { ProgramId } from "../../protocol/primitives.ts";
import type { ContainerProgram } from "../../runtimes/container-program.ts";
import { describeProgram, type ProgramDescription } from "../../runtimes/describe.ts";
import type { AbortOptions, Storage } from "../../storage/storage.ts";

/** A program: its bytes, with its name if wanted, or where to read them. */
export type Program = Uint8Array | NamedProgram | URL | string;

/** A program's bytes, and the name that it finds before its arguments. */
export interface NamedProgram {
  readonly bytes: Uint8Array;
  readonly name: string;
  /** Stores what the bytes refer to, such as the layers of an image. It is called when a job is prepared. */
  readonly publish?: (storage: Storage, job?: PublishingJob) => Promise<EncryptedImage | undefined> | Promise<void>;
}

export type EncryptedImage = Pick<ContainerProgram, "config" | "layers">;

interface PublishingJob extends AbortOptions {
  readonly private?: boolean | undefined;
  /** @internal Encrypts an image that was built without keys. The result then says how it is stored. */
  readonly blobKey?: ((digest: string) => Promise<Hex>) | undefined;
}

/** Reads what is at a place; for places that are not http(s). */
export type ProgramLoader = (place: string, signal?: AbortSignal) => Promise<Uint8Array>;

/** A program as it was given, and as the machine runs it. */
export interface LoadedProgram extends ProgramDescription, Pick<NamedProgram, "publish"> {
  readonly bytes: Uint8Array;
  /** Only a deterministic program has one. */
  readonly pinned?: PinnedProgram;
  readonly id: ProgramId;
  /**
   * @internal Set if tasks have input files on this machine: uploads those that a job needs. `keyOf` encrypts those that have no key.
   * The result says how each is stored, by the CID that was given.
   */
  readonly uploadFiles?: (
    storage: Storage,
    files: readonly StoredFile[],
    signal?: AbortSignal,
    keyOf?: (cid: string) => Promise<Hex>,
  ) => Promise<ReadonlyMap<string, StoredFile>>;
  /** @internal Set with `uploadFiles`: reads small files. Undefined if one of them is not on this machine. */
  readonly readFiles?: (files: readonly StoredFile[]) => Promise<Uint8Array[] | undefined>;
  /** What it finds as its first argument where a task has none: the name of its file. */
  readonly name: string;
}

/** What a program is called that came without a name. */
export const UNNAMED = "program";

/** The ids of the bytes that were loaded. A copy of a loaded program may have been given other bytes. */
const loadedIds = new WeakMap<Uint8Array, ProgramId>();

/**
 * Reads a program and pins it. One that was loaded already is given back.
 *
 * @param loader Reads places that are not http(s); without it they are refused.
 * @throws ConunError `PROGRAM_UNREADABLE`, `PROGRAM_REFUSED` with `details.problems`.
 */
export async function loadProgram(
  program: Program,
  loader: ProgramLoader | undefined,
  signal?: AbortSignal,
): Promise<LoadedProgram> {
  if (isLoaded(program)) return program;
  const loaded = await describe(await bytesOf(program, loader, signal));
  loadedIds.set(loaded.bytes, loaded.id);
  return loaded;
}

async function describe({ bytes, name, publish }: NamedProgram): Promise<LoadedProgram> {
  const { id, ...described } = describeProgram(bytes);
  if (id !== undefined) return { ...described, bytes, id, name, ...(publish && { publish }) };
  const pinned = await pinAnew(bytes).catch((error: unknown) => {
    if (!(error instanceof ProgramRefused)) throw error;
    throw failure("PROGRAM_REFUSED", error.message, { hint: error.hint, details: { problems: error.report.problems } });
  });
  return { ...described, bytes, pinned, id: pinned.id, name };
}

function isLoaded(program: Program): program is LoadedProgram {
  const { traits, bytes, id } = program as LoadedProgram;
  return traits !== undefined && id !== undefined && loadedIds.get(bytes) === id;
}

async function bytesOf(
  program: Program,
  loader: ProgramLoader | undefined,
  signal: AbortSignal | undefined,
): Promise<NamedProgram> {
  if (program instanceof Uint8Array) return { bytes: program, name: UNNAMED };
  if (typeof program === "object" && "bytes" in program) return program;
  const place = String(program);
  const path = /^(data|blob):/.test(place) ? "" : withoutCredentials(place).replace(/^(https?:[^?#]*).*$/, "$1");
  return { bytes: await read(place, loader, signal), name: path.split(/[\\/]/).at(-1) || UNNAMED };
}

async function read(place: string, loader: ProgramLoader | undefined, signal?: AbortSignal): Promise<Uint8Array> {
  try {
    if (/^(https?|data|blob):/.test(place)) {
      const response = await fetchWithCredentials(place, signal === undefined ? {} : { signal });
      if (!response.ok) throw new Error(`HTTP status ${response.status}`);
      return new Uint8Array(await response.arrayBuffer());
    }
    if (loader !== undefined) return await loader(place, signal);
  } catch (cause) {
    signal?.throwIfAborted();
    if (cause instanceof ConunError && cause.code === "SECRET_FOUND") throw cause;
    throw failure("PROGRAM_UNREADABLE", `The program at ${withoutCredentials(place)} cannot be read.`, { cause });
  }
  throw failure("PROGRAM_UNREADABLE", `"${withoutCredentials(place)}" is a path, and files are not read here.`, {
    hint: "Import Conun from @conun/sdk/node to name files, or pass the bytes.",
  });
}
