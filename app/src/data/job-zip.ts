import type { TaskResult } from "@conun/sdk";
import type { JobView } from "@conun/sdk/history";
import { Zip, ZipDeflate } from "fflate";
import { filesOf } from "../core/outputs.ts";
import { resultsOf } from "./job-results.ts";

/** What an archive of this format can hold, with some room. */
const MOST_FILES = 60_000;
const MOST_BYTES = 3_500_000_000;
/** Bytes after which what is packed goes from memory to where the browser keeps its files. */
const SPILL = 8_000_000;
const FETCHED_AT_ONCE = 4;
const LEVEL = 4;

export interface Packing {
  /** Takes a finished archive; very many results make several. */
  readonly take: (parts: readonly Blob[], number: number) => void;
  /** Hears how many batches are done. */
  readonly onProgress: (batches: number) => void;
  readonly signal: AbortSignal;
}

/** An archive that is written piece by piece. */
class Archive {
  readonly #parts: Blob[] = [];
  #chunks: Uint8Array[] = [];
  #held = 0;
  #files = 0;
  #bytes = 0;
  readonly #zip = new Zip((error, chunk) => {
    if (error !== null) throw error;
    this.#chunks.push(chunk);
    this.#held += chunk.length;
    this.#bytes += chunk.length;
    if (this.#held >= SPILL) this.#spill();
  });

  get isFull(): boolean {
    return this.#files >= MOST_FILES || this.#bytes >= MOST_BYTES;
  }

  add(name: string, content: Uint8Array): void {
    const file = new ZipDeflate(name, { level: LEVEL });
    this.#zip.add(file);
    file.push(content, true);
    this.#files++;
  }

  end(): readonly Blob[] {
    this.#zip.end();
    this.#spill();
    return this.#parts;
  }

  #spill(): void {
    this.#parts.push(new Blob(this.#chunks as BlobPart[]));
    this.#chunks = [];
    this.#held = 0;
  }
}

/**
 * Packs the results of some batches, each checked as it comes; no more than a few are in memory at a time.
 *
 * @returns How many batches could not be had.
 */
export async function packResults(
  job: JobView,
  batches: readonly number[],
  { take, onProgress, signal }: Packing,
): Promise<number> {
  let archive = new Archive();
  let number = 1;
  let missing = 0;
  const fetches: Promise<readonly TaskResult[] | undefined>[] = [];
  const fetch = (at: number): void => {
    const batch = batches[at];
    if (batch !== undefined) fetches[at] = resultsOf(job, batch, signal).catch(() => undefined);
  };
  for (let at = 0; at < FETCHED_AT_ONCE; at++) fetch(at);
  for (const at of batches.keys()) {
    const results = await fetches[at];
    delete fetches[at];
    signal.throwIfAborted();
    fetch(at + FETCHED_AT_ONCE);
    if (results === undefined) missing++;
    for (const [name, content] of (results ?? []).flatMap((result) => filesOf(result, job.tasks))) {
      if (archive.isFull) {
        take(archive.end(), number++);
        archive = new Archive();
      }
      archive.add(name, content);
    }
    onProgress(at + 1);
  }
  take(archive.end(), number);
  return missing;
}
