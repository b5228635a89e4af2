import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import type { LazyBytes } from "@conun/sdk/internal";
import type { FileTask } from "@conun/sdk/internal/node";
import { MAX_REGION_BYTES } from "@conun/sdk/storage";
import { placeOf, unreadable } from "./place.ts";

/** Files that are looked at together. */
const LOOKED_AT_ONCE = 256;

/**
 * Small files are read synchronously, because the thread pool costs more than the read. Every 64th read is asynchronous,
 * so that the event loop can handle signals and messages.
 */
const BLOCKING = { bytes: 65_536, files: 64 } as const;

/** An input's region also holds its arguments. */
const MAX_INLINE_BYTES = MAX_REGION_BYTES - 2 ** 20;

/** Whether a container's standard input is stored as a file of its own. */
export const isLargeInput = (bytes: number): boolean => bytes > MAX_INLINE_BYTES;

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
  *read(allowsFiles: boolean): Generator<LazyBytes | FileTask> {
    for (const [index, name] of this.#names.entries()) {
      const size = this.#sizes[index] as number;
      const path = join(this.#place, name);
      const mayBlock = size <= BLOCKING.bytes && index % BLOCKING.files > 0;
      const arrayBuffer = (): Promise<ArrayBuffer> => contentOf(path, mayBlock);
      yield allowsFiles && isLargeInput(size) ? { stdinFile: path } : { size, arrayBuffer };
    }
  }
}

async function contentOf(path: string, mayBlock: boolean): Promise<ArrayBuffer> {
  try {
    const { buffer, byteOffset, length } = mayBlock ? readFileSync(path) : await readFile(path);
    const whole = byteOffset === 0 && length === buffer.byteLength;
    return whole ? buffer : buffer.slice(byteOffset, byteOffset + length);
  } catch (cause) {
    throw unreadable("file", path, cause);
  }
}
