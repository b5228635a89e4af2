import { createHash } from "node:crypto";
import type { Dirent } from "node:fs";
import { readdir, readFile, stat } from "node:fs/promises";
import { join, resolve } from "node:path";
import type { LazyBytes } from "@conun/sdk";
import { isNotJunk } from "junk";
import { cliError } from "../../../errors.ts";
import { placeOf, unreadable } from "./place.ts";

/** Files that office programs lay beside those that are open. */
const LOCK = /^(~\$|\.~lock\.)/;
/** Folders into which results are written unless the user says where. */
const RESULTS = /^conun-[0-9a-f]{8}$/;
/** Files that are looked at together. */
const LOOKED_AT_ONCE = 256;

/** The order of people: `file2` before `file10`; the same on every machine. */
const natural = new Intl.Collator("en", { numeric: true });
const byName = (a: string, b: string) => natural.compare(a.normalize(), b.normalize()) || (a < b ? -1 : 1);

/**
 * Files of a folder and of those below it, relative to it, with `/` between names. What systems and office programs leave
 * behind is no input, and neither are results.
 *
 * @param out Where results will be written.
 * @throws CliError INPUTS_UNREADABLE, INPUTS_EMPTY.
 */
export async function listFiles(folder: string, out?: string): Promise<string[]> {
  const files: string[] = [];
  const place = await placeOf(folder);
  const results = out === undefined ? undefined : resolve(out);
  const walk = async (below: string): Promise<void> => {
    const entries = await entriesOf(join(place, below));
    for (const entry of entries.sort((a, b) => byName(a.name, b.name))) {
      const name = `${below}${entry.name}`;
      if (entry.isDirectory()) {
        if (!RESULTS.test(entry.name) && resolve(place, name) !== results) await walk(`${name}/`);
      } else if (entry.isFile() || (entry.isSymbolicLink() && (await isFile(join(place, name))))) files.push(name);
    }
  };
  await walk("").catch((cause: unknown) => {
    throw unreadable("folder", folder, cause);
  });
  if (files.length === 0) throw cliError("INPUTS_EMPTY", `The folder ${folder} contains no files.`);
  return files;
}

/**
 * The files that a folder itself holds, as programs sort names: scripts count on it that output 3 is that of the fourth
 * one. What systems leave behind is no input here either, so that looking at a folder does not shift the numbers.
 *
 * @throws CliError INPUTS_UNREADABLE, INPUTS_EMPTY.
 */
export async function listOwnFiles(folder: string): Promise<string[]> {
  const entries = await entriesOf(await placeOf(folder)).catch((cause: unknown) => {
    throw unreadable("folder", folder, cause);
  });
  const files = entries.filter((entry) => entry.isFile()).map(({ name }) => name);
  if (files.length > 0) return files.sort();
  throw cliError("INPUTS_EMPTY", `The folder ${folder} has no files at its top level.`, {
    hint: "To include subfolders, give the folder after the program, without --inputs.",
  });
}

async function entriesOf(folder: string): Promise<Dirent[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  return entries.filter(({ name }) => isNotJunk(name) && !LOCK.test(name));
}

async function isFile(path: string): Promise<boolean> {
  return stat(path).then(
    (found) => found.isFile(),
    () => false,
  );
}

/** Files of a folder as they were when they were looked at. */
export class FolderFiles {
  readonly #place: string;
  readonly #names: readonly string[];
  readonly #sizes: Float64Array;
  readonly #times: Float64Array;

  private constructor(place: string, names: readonly string[]) {
    this.#place = place;
    this.#names = names;
    this.#sizes = new Float64Array(names.length);
    this.#times = new Float64Array(names.length);
  }

  /** Throws CliError INPUTS_UNREADABLE. */
  static async open(folder: string, names: readonly string[], signal?: AbortSignal): Promise<FolderFiles> {
    const files = new FolderFiles(await placeOf(folder), names);
    const look = async (name: string, index: number): Promise<void> => {
      const path = join(files.#place, name);
      const { size, mtimeMs } = await stat(path).catch((cause: unknown) => {
        throw unreadable("file", path, cause);
      });
      files.#sizes[index] = size;
      files.#times[index] = mtimeMs;
    };
    for (let from = 0; from < names.length; from += LOOKED_AT_ONCE) {
      signal?.throwIfAborted();
      const some = names.slice(from, from + LOOKED_AT_ONCE);
      await Promise.all(some.map((name, i) => look(name, from + i)));
    }
    return files;
  }

  /** Changes when one of these files gets another name, size or time of change. */
  stamp(first: number, count: number): string {
    const hash = createHash("sha256");
    for (let index = first; index < Math.min(first + count, this.#names.length); index++) {
      hash.update(`${this.#names[index]}\0${this.#sizes[index]}\0${this.#times[index]}\n`);
    }
    return hash.digest("base64url");
  }

  /** The files, each read when its turn comes. */
  *read(): Generator<LazyBytes> {
    for (const [index, name] of this.#names.entries()) {
      yield { size: this.#sizes[index] as number, arrayBuffer: () => contentOf(join(this.#place, name)) };
    }
  }
}

async function contentOf(path: string): Promise<ArrayBuffer> {
  const { buffer, byteOffset, length } = await readFile(path).catch((cause: unknown) => {
    throw unreadable("file", path, cause);
  });
  const whole = byteOffset === 0 && length === buffer.byteLength;
  return whole ? buffer : buffer.slice(byteOffset, byteOffset + length);
}
