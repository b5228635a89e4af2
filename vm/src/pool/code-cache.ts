import { createHash } from "node:crypto";
import { PLACES } from "../pack/places.ts";
import { type PinnedProgram, pin } from "../pin.ts";
import { isResumable } from "../suspend/marker.ts";
import { decodeGlobals, decodeMemories } from "../wasm/decode.ts";
import { WasmError } from "../wasm/error.ts";
import { isVariable } from "../wasm/initial.ts";
import { Reader } from "../wasm/reader.ts";
import { DATA_SECTION, GLOBAL_SECTION, MEMORY_SECTION, sectionsOf } from "../wasm/sections.ts";
import { DiskCache } from "./disk-cache.ts";
import { decodeCode, type PinnedCode, pinCode, pinningCost, pinWithCode, withoutData } from "./pinned-code.ts";
import { regionRoot } from "./region-roots.ts";

/**
 * Stands for how code is pinned: what other versions have kept is not found. It is the digest of what some programs become,
 * and a test says which it has to be.
 */
export const CODE_VERSION = "22f35562004fa31d";
/** The same for what pinning adds to resumable programs. */
export const RESUMABLE_VERSION = "0d04666da734d44a";

/** Programs whose code is kept. Less is pinned in no time; more, or more sections, would hold up the thread that looks. */
const WORTH = { leastBytes: 256 * 1024, mostBytes: 128 * 2 ** 20, sections: 100 } as const;
const MOST_BYTES = 2 ** 30;
/** The roots of 2,048 chunks of data, of 1 MiB each. */
const ROOTS_BYTES = 128 * 1024;

type MakeCode = () => Uint8Array | undefined | Promise<Uint8Array | undefined>;

/**
 * Keeps the pinned code of large programs and the hashes of their data in a folder, so that an engine is pinned once for all its
 * scripts. See {@link DiskCache}. Keys are computed here from the program's bytes.
 */
export class CodeCache {
  readonly #files: DiskCache;
  readonly #roots: DiskCache;
  /** Code that programs in memory still use, by key. */
  readonly #inUse = new Map<string, WeakRef<PinnedCode>>();

  /** @param mostBytes Beyond these, what was not used for longest is deleted; 1 GiB if left out. */
  constructor(folder: string, mostBytes: number = MOST_BYTES) {
    this.#files = new DiskCache(folder, "code", mostBytes);
    this.#roots = new DiskCache(folder, "root", ROOTS_BYTES);
  }

  /** What `pin` gives, made in this thread. Throws ProgramRefused. */
  async pin(program: Uint8Array): Promise<PinnedProgram> {
    return (await this.pinWith(program, () => pinCode(withoutData(program)))) ?? pin(program);
  }

  /** Whether {@link pin} takes about a second at most: the program's code is small, or cached. */
  async isQuick(program: Uint8Array): Promise<boolean> {
    if (pinningCost(program).seconds <= 1) return true;
    const key = keyOf(program);
    return key !== undefined && (this.#inUse.get(key)?.deref() !== undefined || (await this.#files.has(key)));
  }

  /**
   * What `pin` gives, from the program's cached code. Undefined if it has to be pinned whole, which also explains a refusal.
   *
   * @param make Pins the code if it is not there yet. Without it, only cached code is used.
   */
  async pinWith(program: Uint8Array, make?: MakeCode, signal?: AbortSignal): Promise<PinnedProgram | undefined> {
    const key = keyOf(program);
    if (key === undefined) return undefined;
    const code = this.#inUse.get(key)?.deref() ?? this.#use(key, await this.#read(key, make));
    return code && pinWithCode(program, code, (pieces) => regionRoot(pieces, this.#roots.keep, signal));
  }

  /**
   * The pinned code of a program; undefined where none is kept of such a one.
   *
   * @param make Called where it is not there yet.
   */
  async codeOf(program: Uint8Array, make: MakeCode): Promise<Uint8Array | undefined> {
    return this.#read(keyOf(program), make);
  }

  /** As {@link codeOf}, if it is there. */
  async keptOf(program: Uint8Array): Promise<Uint8Array | undefined> {
    return this.#read(keyOf(program));
  }

  async #read(key: string | undefined, make?: MakeCode): Promise<Uint8Array | undefined> {
    if (key === undefined) return undefined;
    // That a program has none is kept too: finding it out takes as long as pinning.
    const code = await (make
      ? this.#files.keep(key, async () => (await make()) ?? new Uint8Array(0))
      : this.#files.read(key));
    return code?.length === 0 ? undefined : code;
  }

  #use(key: string, bytes: Uint8Array | undefined): PinnedCode | undefined {
    if (bytes === undefined) return undefined;
    for (const [other, code] of this.#inUse) if (code.deref() === undefined) this.#inUse.delete(other);
    const code = decodeCode(key, bytes);
    this.#inUse.set(key, new WeakRef(code));
    return code;
  }
}

/** The digest of all but what a program begins with, and the places of a script's lines, which pinning does not read. */
function keyOf(program: Uint8Array): string | undefined {
  const hash = createHash("sha256").update(CODE_VERSION);
  if (isResumable(program)) hash.update(RESUMABLE_VERSION);
  let [bytes, sections] = [0, 0];
  try {
    for (const { id, start, contents, end } of sectionsOf(program)) {
      if (++sections > WORTH.sections || end > program.length) return undefined;
      if (id === DATA_SECTION) continue;
      if (id === 0 && isPlaces(new Reader(program, contents, end))) continue;
      bytes += end - start;
      if (bytes > WORTH.mostBytes) return undefined;
      hash.update(constantOf(id, program.subarray(contents, end)) ?? program.subarray(start, end));
    }
  } catch (error) {
    if (error instanceof WasmError) return undefined;
    throw error;
  }
  return bytes < WORTH.leastBytes ? undefined : hash.digest("hex");
}

/** What is left of the sections of memory and globals without the first size and the variables' first values. */
function constantOf(id: number, contents: Uint8Array): string | undefined {
  if (id === MEMORY_SECTION) return `memories ${JSON.stringify(decodeMemories(contents).map(({ max }) => max))}`;
  if (id !== GLOBAL_SECTION) return undefined;
  return `globals ${JSON.stringify(decodeGlobals(contents).map((global) => (isVariable(global) ? global.type : global)))}`;
}

/** A name of another length is not read: it may be as long as the program. */
const isPlaces = (section: Reader): boolean =>
  section.bytes[section.pos] === PLACES.length && section.name() === PLACES;
