/** Compares results of any size in bounded memory. See docs/reference/verification.md, "How results are compared". */
import { equalBytes } from "@conun/vm/internal";
import { splitOutput } from "@conun/vm/internal/pack";
import type { StoredFile } from "../../files/stored-file.ts";
import { isLost, MAX_LOADED_BYTES } from "../../files/stored-output.ts";
import type { TaskResult } from "../track/outputs.ts";
import { type ArrayIndex, arrayOf, indexArrays } from "./arrays.ts";
import { ByteReader } from "./byte-reader.ts";
import { type ClockMask, KEEP_READINGS, pairPaths } from "./clock-readings.ts";
import { compareArrays, compareFiles, compareStdouts, compareTexts } from "./compare.ts";
import { compareEventFiles, isEventFile } from "./event-files.ts";
import { type Deviation, type Finding, isMismatch, larger, type Mismatch, worstOfStream } from "./finding.ts";
import { gunzip, isGzip, UnreadableGzip, unpackedLimit } from "./gzip.ts";
import { isIgnored } from "./ignored-files.ts";
import { isPythonResult } from "./python-result.ts";

const PIECE_BYTES = 2 ** 19;
/** Characters at which texts that agree can be cut into pieces that agree. */
const SEPARATORS = new TextEncoder().encode("\n,\t;");

/** In place of a path, standard output. No file has this path. */
export const STDOUT = "";

type Compared = Pick<TaskResult, "output" | "stored">;

interface Content {
  readonly size: number;
  /** Equal for equal stored files. */
  readonly id?: string;
  /** Set if it is in memory. */
  readonly bytes?: Uint8Array;
  read(): AsyncIterable<Uint8Array>;
}

/** By what two contents may differ. */
interface Leeway {
  readonly tolerance: number;
  readonly mask: ClockMask;
}

const EXACT: Leeway = { tolerance: 0, mask: KEEP_READINGS };

/** Two runs that agree. */
export interface Agreement {
  /** Undefined if all their numbers are equal. */
  readonly largest: (Deviation & { readonly path: string }) | undefined;
}

/**
 * What is not equal in standard output, the files and the empty folders of two runs. Stored files are downloaded only if their
 * hashes differ, and only up to the first mismatch.
 */
export async function* compareResults(
  a: Compared,
  b: Compared,
  tolerance: number,
  ignored: string,
  signal?: AbortSignal,
  readings: ClockMask = KEEP_READINGS,
): AsyncGenerator<readonly [path: string, finding: Mismatch | Deviation]> {
  const mask = tolerance === 0 ? KEEP_READINGS : readings;
  const one = contentsOf(a, signal);
  const other = contentsOf(b, signal);
  const compared = (paths: Iterable<string>): string[] =>
    [...paths].filter((path) => path === STDOUT || !isIgnored(ignored, path));
  for (const [path, otherPath] of pairPaths(compared(one.files.keys()), compared(other.files.keys()), mask)) {
    const own = one.files.get(path);
    const theirs = otherPath === undefined ? undefined : other.files.get(otherPath);
    const finding = own && theirs ? await compareContents(own, theirs, { tolerance, mask }, path) : "missing";
    if (finding !== undefined) yield [path, finding];
  }
  for (const [path, otherPath] of pairPaths(compared(one.folders), compared(other.folders), mask)) {
    if (otherPath === undefined) yield [path, "missing"];
  }
}

/** Undefined if the runs do not agree. */
export async function agreementOf(...asked: Parameters<typeof compareResults>): Promise<Agreement | undefined> {
  let largest: Agreement["largest"];
  for await (const [path, finding] of compareResults(...asked)) {
    if (isMismatch(finding)) return undefined;
    largest = larger(largest, { ...finding, path });
  }
  return { largest };
}

function contentsOf(
  { output, stored }: Compared,
  signal: AbortSignal | undefined,
): { readonly files: ReadonlyMap<string, Content>; readonly folders: readonly string[] } {
  const contentOf = (file: Uint8Array | StoredFile): Content => ({
    ...("cid" in file
      ? { size: file.size, id: `${file.cid} ${file.size} ${file.key}` }
      : { size: file.length, bytes: file }),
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

async function compareContents(a: Content, b: Content, leeway: Leeway, path: string): Promise<Finding> {
  const { tolerance, mask } = leeway;
  if (a.id !== undefined && a.id === b.id) return undefined;
  const hasEvents = tolerance > 0 && isEventFile(path);
  if (a.bytes !== undefined && b.bytes !== undefined && !hasEvents) {
    if (equalBytes(a.bytes, b.bytes)) return undefined;
    if (!isGzip(a.bytes)) return (path === STDOUT ? compareStdouts : compareFiles)(a.bytes, b.bytes, tolerance, mask);
  }
  const one = new ByteReader(a.read());
  const other = new ByteReader(b.read());
  const heads = [one.peek(PIECE_BYTES), other.peek(PIECE_BYTES)] as const;
  // If both are gone, they were freed or have expired, which is no member's fault.
  await Promise.any(heads).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
  try {
    const [head, otherHead] = await Promise.all(heads);
    const size = Math.max(a.size, b.size);
    if (path === STDOUT && isPythonResult(head) && size <= MAX_LOADED_BYTES)
      return compareStdouts(await one.read(a.size), await other.read(b.size), tolerance, mask);
    if (hasEvents && size <= MAX_LOADED_BYTES)
      return compareEventFiles(await one.read(a.size), await other.read(b.size), tolerance, mask);
    if (tolerance === 0 || !isGzip(head) || !isGzip(otherHead))
      return await compareStreams(one, other, leeway, [a.size, b.size]);
    // Equal bytes agree, even if they cannot be unpacked.
    const finding = await compareGzips(one, other, leeway, unpackedLimit(size));
    return finding === "gzip" && a.size === b.size && (await areEqual(a, b)) ? undefined : finding;
  } catch (error) {
    if (!isLost(error)) throw error;
    return "missing";
  } finally {
    await Promise.allSettled([one.close(), other.close()]);
  }
}

async function areEqual(a: Content, b: Content): Promise<boolean> {
  const [one, other] = [new ByteReader(a.read()), new ByteReader(b.read())];
  try {
    return (await compareStreams(one, other, EXACT)) === undefined;
  } finally {
    await Promise.allSettled([one.close(), other.close()]);
  }
}

async function compareGzips(a: ByteReader, b: ByteReader, leeway: Leeway, limit: number): Promise<Finding> {
  try {
    return await compareStreams(new ByteReader(gunzip(a, limit)), new ByteReader(gunzip(b, limit)), leeway);
  } catch (error) {
    if (!(error instanceof UnreadableGzip)) throw error;
    return "gzip";
  }
}

/** @param sizes Unknown for unpacked content. */
async function compareStreams(
  a: ByteReader,
  b: ByteReader,
  leeway: Leeway,
  sizes?: readonly [number, number],
): Promise<Finding> {
  const { tolerance } = leeway;
  const head = await a.peek(PIECE_BYTES);
  const index = tolerance === 0 ? undefined : indexArrays(head, sizes?.[0]);
  const otherIndex = indexArrays(await b.peek(PIECE_BYTES), sizes?.[1]);
  return worstOfStream(
    index !== undefined && otherIndex !== undefined
      ? arrayPieces(a, b, [index, otherIndex], tolerance)
      : textPieces(a, b, head.includes(0) ? EXACT : leeway),
  );
}

async function* arrayPieces(
  a: ByteReader,
  b: ByteReader,
  [one, other]: readonly [ArrayIndex, ArrayIndex],
  tolerance: number,
): AsyncGenerator<Finding> {
  if (one.layout !== other.layout) yield "words";
  yield compareTexts(one.metadata, other.metadata, tolerance);
  if (one.ranges.some(({ from }, at) => from !== other.ranges[at]?.from)) yield "bytes";
  await Promise.all([a.read(one.start), b.read(other.start)]);
  for (const range of one.ranges.toSorted((x, y) => x.from - y.from)) {
    for (let at = range.from; at < range.to;) {
      // A short last piece would have too few values to show their scale.
      const length = range.to - at < 2 * PIECE_BYTES ? range.to - at : PIECE_BYTES;
      const own = await a.read(length);
      const theirs = await b.read(length);
      if (own.length < length || theirs.length < length) yield "bytes";
      const skipped = at - range.from;
      if (!equalBytes(own, theirs))
        yield compareArrays(arrayOf(own, range, skipped), arrayOf(theirs, range, skipped), tolerance);
      at += length;
    }
  }
  yield* textPieces(a, b, EXACT);
}

/** Numbers that agree may differ in length, so both texts are cut after the same count of a separator. */
async function* textPieces(a: ByteReader, b: ByteReader, { tolerance, mask }: Leeway): AsyncGenerator<Finding> {
  for (;;) {
    const ahead = await a.peek(2 * PIECE_BYTES);
    const theirs = await b.peek(4 * PIECE_BYTES);
    if (ahead.length < 2 * PIECE_BYTES) {
      yield theirs.length < 4 * PIECE_BYTES ? compareFiles(ahead, theirs, tolerance, mask) : "words";
      return;
    }
    const own = ahead.subarray(0, PIECE_BYTES);
    const separator = tolerance === 0 ? undefined : SEPARATORS.find((byte) => own.includes(byte));
    const [length, otherLength] = separator === undefined ? [own.length, own.length] : cutsAt(separator, own, theirs);
    yield length === 0 ? "words" : compareFiles(await a.read(length), await b.read(otherLength), tolerance, mask);
  }
}

/** The longest starts of two texts that end with a separator, and have equally many. */
function cutsAt(separator: number, a: Uint8Array, b: Uint8Array): readonly [number, number] {
  for (let cuts: readonly [number, number] = [0, 0]; ;) {
    const next = [a.indexOf(separator, cuts[0]) + 1, b.indexOf(separator, cuts[1]) + 1] as const;
    if (next.includes(0)) return cuts;
    cuts = next;
  }
}
