import { type Hex, toHex } from "@conun/vm";
import { encodeInputsChunk } from "../codec/inputs-chunk.ts";
import type { InputsIndex } from "../codec/manifest.ts";
import type { PutOptions, Storage } from "../storage.ts";

/** A chunk of inputs that is stored: its entry in the inputs' index. */
export type InputsChunk = InputsIndex["chunks"][number];

/** How far the inputs of a job were stored before, and who is told how it goes on. */
export interface InputsCheckpoint {
  /** The job seed with which the chunks were made, if that is known. */
  readonly seed?: bigint | number | "index" | undefined;
  /** Tasks to a chunk, a power of two: the same as before. */
  readonly chunkTasks: number;
  /** Chunks that were stored and whose inputs are unchanged since, by their place. */
  readonly stored: ReadonlyMap<number, InputsChunk>;
  /** Called with the place of each chunk once it is stored. */
  readonly onChunk: (place: number, chunk: InputsChunk) => void;
}

/** Chunks that are asked for at once. */
const ASKED_AT_ONCE = 16;

/** The chunks that a storage still holds. */
export async function stillStored(
  chunks: ReadonlyMap<number, InputsChunk>,
  storage: Storage,
  signal: AbortSignal | undefined,
): Promise<ReadonlyMap<number, InputsChunk>> {
  const held = new Map<number, InputsChunk>();
  const left = chunks.entries();
  const ask = async (): Promise<void> => {
    for (const [place, chunk] of left) if (await storage.has(chunk.cid, { signal })) held.set(place, chunk);
  };
  await Promise.all(Array.from({ length: ASKED_AT_ONCE }, ask));
  return held;
}

/** Chunks on their way at once: enough to hash one while others are written. */
const UPLOADS_AT_ONCE = 4;
/** Bytes on their way from which on nothing is added: large chunks go one at a time. */
const AMPLE_BYTES = 64 * 2 ** 20;

/** Called with a chunk that is stored, its place and its tasks. */
export type OnStored = (place: number, chunk: InputsChunk, tasks: number) => void;

/** Stores chunks in the background, a few at a time, and keeps their order. The first failure ends it. */
export class ChunkUploads {
  readonly #storage: Storage;
  readonly #options: PutOptions;
  readonly #stored: OnStored;
  readonly #abort = new AbortController();
  readonly #signal: AbortSignal;
  readonly #running = new Set<Promise<void>>();
  readonly #chunks: InputsChunk[] = [];
  #bytes = 0;
  #failure: { readonly error: unknown } | undefined;

  constructor(storage: Storage, options: PutOptions, stored: OnStored) {
    this.#storage = storage;
    this.#options = options;
    this.#stored = stored;
    this.#signal =
      options.signal === undefined ? this.#abort.signal : AbortSignal.any([options.signal, this.#abort.signal]);
  }

  /** Takes the next chunk; waits while too many are on their way. Throws what an earlier one failed with. */
  async add(regions: readonly Uint8Array[], root: Uint8Array): Promise<void> {
    this.#check();
    const upload = this.#upload(this.#chunks.length, regions.length, encodeInputsChunk(regions), toHex(root));
    this.#chunks.push({ cid: "", size: 0, root: toHex(root) });
    this.#running.add(upload);
    void upload.finally(() => this.#running.delete(upload));
    while (this.#running.size >= UPLOADS_AT_ONCE || this.#bytes >= AMPLE_BYTES) await Promise.race(this.#running);
    this.#check();
  }

  /** Takes over a chunk that is stored already. */
  keep(chunk: InputsChunk, tasks: number): void {
    this.#stored(this.#chunks.push(chunk) - 1, chunk, tasks);
  }

  /** Waits for all of them; entries of the index, in order. */
  async finish(): Promise<InputsChunk[]> {
    await Promise.all(this.#running);
    this.#check();
    return this.#chunks;
  }

  /** Gives up what is on its way, and waits until nothing is. */
  async cancel(): Promise<void> {
    this.#abort.abort(new DOMException("The upload was given up", "AbortError"));
    await Promise.all(this.#running);
  }

  async #upload(place: number, tasks: number, bytes: Uint8Array, root: Hex): Promise<void> {
    this.#bytes += bytes.length;
    try {
      const { cid, size } = await this.#storage.put(bytes, { ...this.#options, signal: this.#signal });
      const chunk = { cid, size, root };
      this.#chunks[place] = chunk;
      this.#stored(place, chunk, tasks);
    } catch (error) {
      this.#failure ??= { error };
    } finally {
      this.#bytes -= bytes.length;
    }
  }

  #check(): void {
    if (this.#failure !== undefined) throw this.#failure.error;
  }
}
