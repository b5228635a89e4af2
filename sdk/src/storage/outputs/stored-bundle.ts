import { type Hex, outputRoots, type ResultLeaf, toHex } from "@conun/vm";
import { outputRootOfParts, RESULT_GROUP, resultRootOfGroups } from "@conun/vm/internal";
import { LEAF_BYTES } from "../cid.ts";
import {
  type BundleHeader,
  decodeBundleStart,
  decodeRecords,
  malformed,
  outputsBundleSize,
} from "../codec/outputs-bundle.ts";
import { storageError } from "../errors.ts";

/** Gives a part of a bundle; less at its end. */
type Read = (offset: number, length: number) => Promise<Uint8Array>;

/** Consecutive outputs that are read together, or a single large one. */
interface Run {
  readonly offset: number;
  bytes: number;
  readonly lengths: number[];
}

/** Most bytes in front of a bundle's outputs: over three million records. */
const MAX_RECORD_BYTES = 64 * 2 ** 20;

/** An outputs bundle of untrusted origin that is not in memory. At most 1 MiB is read and hashed at a time. */
export class StoredBundle {
  readonly count: number;
  readonly #firstTask: number;
  readonly #size: number;
  readonly #read: Read;

  private constructor(size: number, read: Read, start: Uint8Array) {
    ({ firstTask: this.#firstTask, count: this.count } = decodeBundleStart(start));
    this.#size = size;
    this.#read = read;
  }

  /** Checks the format, without reading the outputs. Throws StorageError `STORAGE_CORRUPT`, `STORAGE_TOO_LARGE`. */
  static async open(size: number, read: Read): Promise<StoredBundle> {
    const bundle = new StoredBundle(size, read, await read(0, outputsBundleSize(0, 0)));
    let end = outputsBundleSize(bundle.count, 0);
    if (end > size) throw malformed(`it has no room for ${bundle.count} results`);
    if (end > MAX_RECORD_BYTES) {
      throw storageError(
        "STORAGE_TOO_LARGE",
        `The records of ${bundle.count} results exceed ${MAX_RECORD_BYTES} bytes.`,
      );
    }
    for await (const { runs } of bundle.#groups()) for (const { bytes } of runs) end += bytes;
    if (end !== size) throw malformed(`${size - end} bytes follow its last output`);
    return bundle;
  }

  /** The bytes in front of the first output. */
  async *header(): AsyncGenerator<Uint8Array> {
    const end = outputsBundleSize(this.count, 0);
    for (let at = 0; at < end; at += LEAF_BYTES) yield await this.#read(at, Math.min(LEAF_BYTES, end - at));
  }

  /** Each output. Unlike the other methods, this one reads a large output whole. */
  async *outputs(): AsyncGenerator<Uint8Array> {
    for await (const { runs } of this.#groups()) for (const run of runs) yield* await this.#outputsOf(run);
  }

  /** Where an output is in the bundle. Throws StorageError `STORAGE_BAD_INPUT` if there is none at that position. */
  async locate(position: number): Promise<{ readonly offset: number; readonly length: number }> {
    let [offset, at] = [outputsBundleSize(this.count, 0), 0];
    for await (const { lengths } of this.#groups()) {
      for (const length of lengths) {
        if (at++ === position) return { offset, length };
        offset += length;
      }
    }
    throw storageError("STORAGE_BAD_INPUT", `The bundle has ${this.count} outputs, so none at position ${position}.`);
  }

  /** A range of the bundle's bytes. */
  read(offset: number, length: number): Promise<Uint8Array> {
    return this.#read(offset, length);
  }

  /** The leaves of the result tree, in groups of `RESULT_GROUP`. */
  async *leaves(): AsyncGenerator<ResultLeaf[]> {
    for await (const { firstTask, records, lengths, runs } of this.#groups()) {
      const roots = new Uint8Array(32 * records.length);
      let done = 0;
      for (const run of runs) {
        const hashed =
          run.lengths.length === 1
            ? await outputRootOfParts(run.bytes, (offset, length) => this.#read(run.offset + offset, length))
            : outputRoots(await this.#outputsOf(run));
        roots.set(hashed, done);
        done += hashed.length;
      }
      yield records.map((record, i) => ({
        ...record,
        taskIndex: firstTask + i,
        outputRoot: roots.subarray(32 * i, 32 * i + 32),
        outputLength: lengths[i] ?? 0,
      }));
    }
  }

  async #outputsOf({ offset, bytes, lengths }: Run): Promise<Uint8Array[]> {
    const part = await this.#read(offset, bytes);
    let at = 0;
    return lengths.map((length) => {
      at += length;
      return part.subarray(at - length, at);
    });
  }

  async *#groups(): AsyncGenerator<BundleHeader & { readonly runs: readonly Run[] }> {
    let offset = outputsBundleSize(this.count, 0);
    for (let first = 0; first < this.count; first += RESULT_GROUP) {
      const from = outputsBundleSize(first, 0);
      const to = outputsBundleSize(Math.min(first + RESULT_GROUP, this.count), 0);
      const { records, lengths } = decodeRecords(await this.#read(from, to - from), this.#size - offset, first);
      const runs: Run[] = [];
      for (const length of lengths) {
        const run = runs.at(-1);
        if (run === undefined || run.bytes + length > LEAF_BYTES)
          runs.push({ offset, bytes: length, lengths: [length] });
        else {
          run.bytes += length;
          run.lengths.push(length);
        }
        offset += length;
      }
      yield { firstTask: this.#firstTask + first, records, lengths, runs };
    }
  }
}

/**
 * The result root of a stored bundle, from all of its bytes.
 *
 * @throws StorageError `STORAGE_CORRUPT` if it does not follow the format exactly, or holds no result.
 */
export async function storedRoot(size: number, read: Read): Promise<Hex> {
  const bundle = await StoredBundle.open(size, read);
  if (bundle.count === 0) throw malformed("it holds no result");
  return toHex(await resultRootOfGroups(bundle.leaves()));
}
