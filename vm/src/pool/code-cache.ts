import { createHash, randomBytes } from "node:crypto";
import { mkdir, readdir, readFile, rename, rm, stat, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PLACES } from "../pack/places.ts";
import { type PinnedProgram, pin } from "../pin.ts";
import { decodeGlobals, decodeMemories } from "../wasm/decode.ts";
import { WasmError } from "../wasm/error.ts";
import { isVariable } from "../wasm/initial.ts";
import { Reader } from "../wasm/reader.ts";
import { DATA_SECTION, GLOBAL_SECTION, MEMORY_SECTION, sectionsOf } from "../wasm/sections.ts";
import { pinCode, pinWithCode, withoutData } from "./pinned-code.ts";

/**
 * Stands for how code is pinned: what other versions have kept is not found. It is the digest of what some programs become,
 * and a test says which it has to be.
 */
export const CODE_VERSION = "6c36c486934e8ba3";

/** Programs whose code is kept. Less is pinned in no time; more, or more sections, would hold up the thread that looks. */
const WORTH = { leastBytes: 256 * 1024, mostBytes: 128 * 2 ** 20, sections: 100 } as const;
const MOST_BYTES = 512 * 2 ** 20;
const DIGEST_BYTES = 32;
/** Our files, and those that a process has left half written. */
const OURS = /^[0-9a-f]{64}\.code(\.[0-9a-f]+)?$/;

/**
 * Keeps the pinned code of large programs in a folder, so that an engine is pinned once for all its scripts. Any number of
 * processes may share it. It may be deleted at any time; where it cannot be written, or is damaged, pinning only takes longer.
 */
export class CodeCache {
  readonly #folder: string;
  readonly #mostBytes: number;

  /** @param mostBytes Beyond these, what was not used for longest is deleted; 512 MiB if left out. */
  constructor(folder: string, mostBytes: number = MOST_BYTES) {
    this.#folder = folder;
    this.#mostBytes = mostBytes;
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
    const path = join(this.#folder, `${key}.code`);
    let code = await read(path, key);
    if (code === undefined) {
      // That a program has none is kept too: finding it out takes as long as pinning.
      code = (await make()) ?? new Uint8Array(0);
      await this.#keep(path, [digestOf(key, code), code]);
    }
    return code.length === 0 ? undefined : code;
  }

  /** Whole or not at all. */
  async #keep(path: string, parts: readonly Uint8Array[]): Promise<void> {
    const temporary = `${path}.${randomBytes(8).toString("hex")}`;
    try {
      await mkdir(this.#folder, { recursive: true, mode: 0o700 });
      await writeFile(temporary, parts, { flag: "wx", mode: 0o600 });
      await rename(temporary, path);
      await this.#trim();
    } catch {
      await rm(temporary, { force: true }).catch(() => undefined);
    }
  }

  async #trim(): Promise<void> {
    const paths = (await readdir(this.#folder))
      .filter((name) => OURS.test(name))
      .map((name) => join(this.#folder, name));
    const files = await Promise.all(paths.map(async (path) => ({ path, ...(await stat(path)) })));
    let bytes = 0;
    for (const { path, size } of files.sort((a, b) => b.mtimeMs - a.mtimeMs)) {
      bytes += size;
      if (bytes > this.#mostBytes) await rm(path, { force: true });
    }
  }
}

const digestOf = (key: string, code: Uint8Array): Buffer => createHash("sha256").update(key).update(code).digest();

async function read(path: string, key: string): Promise<Uint8Array | undefined> {
  const file = await readFile(path).catch(() => undefined);
  if (file === undefined || file.length < DIGEST_BYTES) return undefined;
  const code = new Uint8Array(file.buffer, file.byteOffset + DIGEST_BYTES, file.length - DIGEST_BYTES);
  if (!digestOf(key, code).equals(file.subarray(0, DIGEST_BYTES))) return undefined;
  const now = new Date();
  await utimes(path, now, now).catch(() => undefined);
  return code;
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
