import { createHash } from "node:crypto";
import type { GetOptions } from "@conun/sdk/storage";
import { DiskCache } from "@conun/vm/internal/pool";

/** Programs and images from which on blocks are kept, and shared with other workers. */
export const LEAST_SHARED_BYTES: number = 4 * 2 ** 20;
/** Nearly all of a program of this size is an engine, which other jobs have too. */
const ENGINE_BYTES = 64 * 2 ** 20;
const MOST_BYTES = 512 * 2 ** 20;
/** Blocks that differ from script to script. */
const OWN_BLOCKS = 8;

/** Keeps the blocks of large programs from job to job, so that an engine is fetched once. */
export class EngineBlocks {
  readonly #files: DiskCache;

  constructor(folder: string) {
    this.#files = new DiskCache(folder, "block", MOST_BYTES);
  }

  read(cid: string): Promise<Uint8Array | undefined> {
    return this.#files.read(keyOf(cid));
  }

  /**
   * How a program of this size is fetched.
   *
   * @param onMissing Called once, when it turns out that more than a script's own blocks are not here.
   */
  optionsFor(programBytes: number, onMissing: () => void): Pick<GetOptions, "keepBlock"> {
    if (programBytes < LEAST_SHARED_BYTES) return {};
    let missing = 0;
    return {
      keepBlock: (cid, fetch) =>
        this.#files.keep(keyOf(cid), () => {
          if (++missing === OWN_BLOCKS + 1 && programBytes >= ENGINE_BYTES) onMissing();
          return fetch();
        }),
    };
  }
}

const keyOf = (cid: string): string => createHash("sha256").update(cid).digest("hex");
