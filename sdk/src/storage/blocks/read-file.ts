import type { CID } from "multiformats/cid";
import { DAG_PB, LEAF_BYTES, parseCid } from "../cid.ts";
import { storageError } from "../errors.ts";
import { DEFAULT_MAX_BYTES } from "../signals.ts";
import type { GetOptions } from "../storage.ts";
import { decodeFileNode, type FileNode, MAX_DEPTH } from "./file-node.ts";

/** Delivers a block that was checked against its CID. */
export type GetBlock = (cid: CID, signal?: AbortSignal) => Promise<Uint8Array>;

export interface ReadOptions extends Pick<GetOptions, "maxBytes" | "signal" | "startsAnywhere"> {
  readonly offset?: number | undefined;
  readonly length?: number | undefined;
  /** Blocks that are fetched at once. Default 4. */
  readonly concurrency?: number | undefined;
}

export interface OpenFile {
  /** Bytes of the whole file. */
  readonly size: number;
  /** Streams `length` bytes from `offset`, by default those given on opening. Blocks are fetched as they are consumed. */
  content(offset?: number, length?: number): AsyncIterable<Uint8Array>;
}

/** Most bytes of the inner nodes above one leaf, which stay in memory while it is read. */
const MAX_PATH_BYTES = 512 * 1024;
/** A read may fetch this much plus twice what it delivers. Each block counts as at least `MIN_BLOCK_COST`. */
const SPARE_BYTES = 16 * 2 ** 20;
const MIN_BLOCK_COST = 4096;

/**
 * Opens a file whose blocks `getBlock` delivers. The size is checked before anything else is read.
 *
 * @throws StorageError `STORAGE_BAD_INPUT`, `STORAGE_TOO_LARGE`, `STORAGE_CORRUPT` if the blocks are not a file, and
 *   whatever `getBlock` throws.
 */
export async function openFile(text: string, getBlock: GetBlock, options: ReadOptions = {}): Promise<OpenFile> {
  const cid = parseCid(text);
  const { maxBytes = DEFAULT_MAX_BYTES, concurrency = 4, signal } = options;
  const corrupt = (why: string): Error => storageError("STORAGE_CORRUPT", `File ${text} ${why}.`);
  const rootBlock = await getBlock(cid, signal);
  const root = await decodeFileNode(cid, rootBlock);
  const rootBytes = rootBlock.length;
  checkSize(text, root.size, maxBytes);

  function content(offset = options.offset ?? 0, length = options.length ?? root.size): AsyncIterable<Uint8Array> {
    const end = offset + length;
    let credit = SPARE_BYTES;

    /** @param start Where the node begins in the file. @param path Bytes of each block from the root to the node. */
    async function* read(node: FileNode, start: number, path: readonly number[]): AsyncGenerator<Uint8Array> {
      const isTooDeep = path.length > MAX_DEPTH || path.reduce((sum, bytes) => sum + bytes) > MAX_PATH_BYTES;
      if (isTooDeep && node.children.length > 0)
        throw corrupt("is nested too deeply, or its inner nodes are too large");
      const own = node.data.subarray(Math.max(0, offset - start), Math.max(0, end - start));
      credit += 2 * own.length;
      if (own.length > 0) yield own;
      let next = start + node.data.length;
      const wanted = node.children.flatMap((child) => {
        const at = next;
        next += child.size;
        return Math.max(at, offset) < Math.min(next, end) ? [{ ...child, at }] : [];
      });
      const fetching: Promise<Uint8Array>[] = [];
      for (const [i, child] of wanted.entries()) {
        signal?.throwIfAborted();
        // Only runs of leaves are fetched ahead, so nothing is held while a subtree is read.
        for (const ahead of wanted.slice(i + fetching.length, i + concurrency)) {
          if (ahead !== child && (ahead.cid.code === DAG_PB || child.cid.code === DAG_PB)) break;
          const block = getBlock(ahead.cid, signal);
          block.catch(() => undefined); // thrown when its turn comes
          fetching.push(block);
        }
        const block = await (fetching.shift() as Promise<Uint8Array>);
        credit -= Math.max(block.length, MIN_BLOCK_COST);
        if (credit < 0) throw corrupt("has too little content for its blocks");
        const below = await decodeFileNode(child.cid, block);
        if (below.size !== child.size) throw corrupt("does not have the size that it claims");
        yield* read(below, child.at, [...path, block.length]);
      }
    }
    return read(root, 0, [rootBytes]);
  }
  return { size: root.size, content };
}

/** Reads a whole file (or the part that `options` name) into memory. Throws as {@link openFile}. */
export async function readFile(text: string, getBlock: GetBlock, options: ReadOptions = {}): Promise<Uint8Array> {
  const { offset, length, startsAnywhere } = options;
  const file = await openFile(text, getBlock, options);
  if (!startsAnywhere || offset !== undefined || length !== undefined) return readRange(file, offset, length);
  const bytes = allocate(file.size);
  const fill = async (from: number, to: number): Promise<void> => {
    let at = from;
    for await (const part of file.content(from, to - from)) {
      bytes.set(part, at);
      at += part.length;
    }
  };
  const start = Math.floor((Math.random() * file.size) / LEAF_BYTES) * LEAF_BYTES;
  await fill(start, file.size);
  await fill(0, start);
  return bytes;
}

/** A part of an open file, in memory; less at the end of the file. Throws as {@link openFile}. */
export async function readRange(file: OpenFile, offset = 0, length: number = file.size): Promise<Uint8Array> {
  const size = Math.max(0, Math.min(length, file.size - offset));
  let bytes: Uint8Array | undefined;
  let at = 0;
  for await (const part of file.content(offset, size)) {
    if (part.length === size) return part;
    bytes ??= allocate(size);
    bytes.set(part, at);
    at += part.length;
  }
  return bytes ?? new Uint8Array();
}

function allocate(size: number): Uint8Array {
  try {
    return new Uint8Array(size);
  } catch (error) {
    throw storageError("STORAGE_TOO_LARGE", `Content of ${size} bytes does not fit into memory.`, error);
  }
}

function checkSize(text: string, size: number, maxBytes: number): void {
  if (!(size <= maxBytes)) {
    throw storageError("STORAGE_TOO_LARGE", `${text} has ${size} bytes, more than the ${maxBytes} that are allowed.`);
  }
}
