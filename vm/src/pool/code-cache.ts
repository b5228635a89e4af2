import { createHash } from "node:crypto";
import { PLACES } from "../pack/places.ts";
import { type PinnedProgram, pin } from "../pin.ts";
import { decodeGlobals, decodeMemories } from "../wasm/decode.ts";
import { WasmError } from "../wasm/error.ts";
import { isVariable } from "../wasm/initial.ts";
import { Reader } from "../wasm/reader.ts";
import { DATA_SECTION, GLOBAL_SECTION, MEMORY_SECTION, sectionsOf } from "../wasm/sections.ts";
import { DiskCache } from "./disk-cache.ts";
import { pinCode, pinWithCode, withoutData } from "./pinned-code.ts";

/**
 * Stands for how code is pinned: what other versions have kept is not found. It is the digest of what some programs become,
 * and a test says which it has to be.
 */
export const CODE_VERSION = "cf60ccce83b4a96e";

/** Programs whose code is kept. Less is pinned in no time; more, or more sections, would hold up the thread that looks. */
const WORTH = { leastBytes: 256 * 1024, mostBytes: 128 * 2 ** 20, sections: 100 } as const;
const MOST_BYTES = 512 * 2 ** 20;

/**
 * Keeps the pinned code of large programs in a folder, so that an engine is pinned once for all its scripts. See {@link DiskCache}.
 */
export class CodeCache {
  readonly #files: DiskCache;

  /** @param mostBytes Beyond these, what was not used for longest is deleted; 512 MiB if left out. */
  constructor(folder: string, mostBytes: number = MOST_BYTES) {
    this.#files = new DiskCache(folder, "code", mostBytes);
  }

  /** What `pin` gives, made in this thread. Throws ProgramRefused. */
  async pin(program: Uint8Array): Promise<PinnedProgram> {
    const code = await this.codeOf(program, () => pinCode(withoutData(program)));
    return code === undefined ? pin(program) : pinWithCode(program, code);
  }

  /**
   * The pinned code of a program; undefined where none is kept of such a one.
   *
   * @param make Called where it is not there yet.
   */
  async codeOf(
    program: Uint8Array,
    make: () => Uint8Array | undefined | Promise<Uint8Array | undefined>,
  ): Promise<Uint8Array | undefined> {
    const key = keyOf(program);
    if (key === undefined) return undefined;
    // That a program has none is kept too: finding it out takes as long as pinning.
    const code = await this.#files.keep(key, async () => (await make()) ?? new Uint8Array(0));
    return code.length === 0 ? undefined : code;
  }

  /** As {@link codeOf}, if it is there. */
  async keptOf(program: Uint8Array): Promise<Uint8Array | undefined> {
    const key = keyOf(program);
    const code = key === undefined ? undefined : await this.#files.read(key);
    return code?.length === 0 ? undefined : code;
  }
}

/** The digest of all but what a program begins with, and the places of a script's lines, which pinning does not read. */
function keyOf(program: Uint8Array): string | undefined {
  const hash = createHash("sha256").update(CODE_VERSION);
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
