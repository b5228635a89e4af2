/** Compares results of any size in bounded memory. See docs/reference/verification.md, "How results are compared". */
import { equalBytes } from "@conun/vm";
import { splitOutput } from "@conun/vm/pack";
import type { StoredFile } from "../../files/stored-file.ts";
import { isLost, MAX_LOADED_BYTES } from "../../files/stored-output.ts";
import type { TaskResult } from "../track/outputs.ts";
import { type ArrayIndex, arrayOf, indexArrays } from "./arrays.ts";
import { ByteReader } from "./byte-reader.ts";
import {
  arraysAgree,
  differencesOf,
  filesAgree,
  STDOUT,
  stdoutsAgree,
  textsAgree,
  unmatchedFolders,
} from "./compare.ts";
import { isIgnored } from "./ignored-files.ts";
import { isPythonResult } from "./python-result.ts";

const PIECE_BYTES = 2 ** 19;
/** Characters at which texts that agree can be cut into pieces that agree. */
const SEPARATORS = new TextEncoder().encode("\n,\t;");

type Compared = Pick<TaskResult, "output" | "stored">;

interface Content {
  readonly size: number;
  /** Equal for equal stored files. */
  readonly id?: string;
  read(): AsyncIterable<Uint8Array>;
}

/** As {@link differencesOf}. Stored files are downloaded only if their hashes differ, and only up to the first difference. */
export async function* resultDifferences(
  a: Compared,
  b: Compared,
  tolerance: number,
  ignored: string,
  signal?: AbortSignal,
): AsyncGenerator<string> {
  if (a.stored === undefined && b.stored === undefined)
    return yield* differencesOf(a.output, b.output, tolerance, ignored);
  const one = contentsOf(a, signal);
  const other = contentsOf(b, signal);
  for (const path of new Set([...one.files.keys(), ...other.files.keys()])) {
    if (path !== STDOUT && isIgnored(ignored, path)) continue;
    const own = one.files.get(path);
    const theirs = other.files.get(path);
    if (own === undefined || theirs === undefined || !(await contentsAgree(own, theirs, tolerance, path))) yield path;
  }
  yield* unmatchedFolders(one.folders, other.folders, ignored);
}

export const resultsAgree = async (...asked: Parameters<typeof resultDifferences>): Promise<boolean> =>
  (await resultDifferences(...asked).next()).done === true;

function contentsOf(
  { output, stored }: Compared,
  signal: AbortSignal | undefined,
): { readonly files: ReadonlyMap<string, Content>; readonly folders: readonly string[] } {
  const contentOf = (file: Uint8Array | StoredFile): Content => ({
    ...("cid" in file ? { size: file.size, id: `${file.cid} ${file.size} ${file.key}` } : { size: file.length }),
    async *read() {
      yield* "cid" in file ? (stored?.read(file, signal) ?? []) : [file];
    },
  });
  const { stdout, files, folders } = stored ?? splitOutput(output);
  return {
    folders,
    files: new Map([[STDOUT, stdout] as const, ...files].map(([path, file]) => [path, contentOf(file)])),
  };
}

async function contentsAgree(a: Content, b: Content, tolerance: number, path: string): Promise<boolean> {
  if (a.id !== undefined && a.id === b.id) return true;
  const one = new ByteReader(a.read());
  const other = new ByteReader(b.read());
  const heads = [one.peek(PIECE_BYTES), other.peek(PIECE_BYTES)] as const;
  // If both are gone, they were freed or have expired, which is no member's fault.
  await Promise.any(heads).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
  try {
    const [head, otherHead] = await Promise.all(heads);
    if (path === STDOUT && isPythonResult(head) && Math.max(a.size, b.size) <= MAX_LOADED_BYTES)
      return stdoutsAgree(await one.read(a.size), await other.read(b.size), tolerance);
    const index = tolerance === 0 ? undefined : indexArrays(head, a.size);
    const otherIndex = indexArrays(otherHead, b.size);
    if (index !== undefined && otherIndex !== undefined)
      return await arrayStreamsAgree(one, other, [index, otherIndex], tolerance);
    return await textStreamsAgree(one, other, head.includes(0) ? 0 : tolerance);
  } catch (error) {
    if (!isLost(error)) throw error;
    return false;
  } finally {
    await Promise.allSettled([one.close(), other.close()]);
  }
}

async function arrayStreamsAgree(
  a: ByteReader,
  b: ByteReader,
  [one, other]: readonly [ArrayIndex, ArrayIndex],
  tolerance: number,
): Promise<boolean> {
  if (one.layout !== other.layout || !textsAgree(one.metadata, other.metadata, tolerance)) return false;
  if (one.ranges.some(({ from }, at) => from !== other.ranges[at]?.from)) return false;
  await Promise.all([a.read(one.start), b.read(other.start)]);
  for (const range of one.ranges.toSorted((x, y) => x.from - y.from)) {
    for (let left = range.to - range.from; left > 0; left -= PIECE_BYTES) {
      const own = await a.read(Math.min(left, PIECE_BYTES));
      const theirs = await b.read(own.length);
      if (!equalBytes(own, theirs) && !arraysAgree(arrayOf(own, range), arrayOf(theirs, range), tolerance, 0))
        return false;
    }
  }
  return true;
}

/** Numbers that agree may differ in length, so both texts are cut after the same count of a separator. */
async function textStreamsAgree(a: ByteReader, b: ByteReader, tolerance: number): Promise<boolean> {
  for (;;) {
    const own = await a.peek(PIECE_BYTES);
    const theirs = await b.peek(2 * PIECE_BYTES);
    if (own.length < PIECE_BYTES) return theirs.length < 2 * PIECE_BYTES && filesAgree(own, theirs, tolerance);
    const separator = SEPARATORS.find((byte) => own.includes(byte));
    const [length, otherLength] = separator === undefined ? [own.length, own.length] : cutsAt(separator, own, theirs);
    if (length === 0 || !filesAgree(await a.read(length), await b.read(otherLength), tolerance)) return false;
  }
}

/** The longest starts of two texts that end with a separator, and have equally many. */
function cutsAt(separator: number, a: Uint8Array, b: Uint8Array): readonly [number, number] {
  for (let cuts: readonly [number, number] = [0, 0]; ; ) {
    const next = [a.indexOf(separator, cuts[0]) + 1, b.indexOf(separator, cuts[1]) + 1] as const;
    if (next.includes(0)) return cuts;
    cuts = next;
  }
}
