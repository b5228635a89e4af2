import { DAG_PB, decodeFileNode, type GetBlock, MAX_DEPTH, parseCid, storageError } from "@conun/sdk/internal/storage";
import type { CID } from "multiformats/cid";
import { hashOf } from "./block-files.ts";

export interface WalkOptions {
  /** Most bytes that the file may declare, and that its blocks may have together. */
  readonly maxBytes: number;
  readonly signal?: AbortSignal | undefined;
  /** Gives the size of a raw leaf, which is then not read. */
  readonly leafSize?: ((cid: CID, declared: number) => Promise<number>) | undefined;
}

export interface WalkedFile {
  /** Bytes of the file, as its root declares them. */
  readonly size: number;
  /** Ledger keys of all its blocks. */
  readonly hashes: readonly string[];
}

/** Leaves that are read at once. */
const AT_ONCE = 4;
/** A file may have this many distinct blocks, and one more for each `BYTES_PER_BLOCK` of its size. */
const SPARE_BLOCKS = 4096;
const BYTES_PER_BLOCK = 128 * 1024;

/**
 * Visits every block of a file once, so that all of them are where `getBlock` leaves them.
 *
 * @throws StorageError `STORAGE_CORRUPT` if it is no file, `STORAGE_TOO_LARGE`, and whatever `getBlock` throws.
 */
export async function walkFile(root: CID, getBlock: GetBlock, options: WalkOptions): Promise<WalkedFile> {
  const { maxBytes, signal, leafSize } = options;
  const corrupt = (why: string): Error => storageError("STORAGE_CORRUPT", `File ${root} ${why}.`);
  /** The size that each block's parents declare for it. Keys are text: a CID object would keep its parent block in memory. */
  const sizes = new Map<string, number>();
  const hashes: string[] = [];
  let [bytes, size] = [0, 0];
  const visit = async (text: string, next: string[]): Promise<void> => {
    signal?.throwIfAborted();
    const cid = parseCid(text);
    const known = cid.code === DAG_PB ? undefined : await leafSize?.(cid, sizes.get(text) ?? 0);
    const block = known === undefined ? await getBlock(cid, signal) : undefined;
    const node = block === undefined ? { size: known ?? 0, children: [] } : await decodeFileNode(cid, block);
    if (hashes.push(hashOf(cid)) === 1) size = node.size;
    else if (node.size !== sizes.get(text)) throw corrupt("does not have the size that it claims");
    bytes += block?.length ?? node.size;
    if (Math.max(size, bytes) > maxBytes) {
      throw storageError("STORAGE_TOO_LARGE", `${root} is larger than ${maxBytes} bytes.`);
    }
    for (const child of node.children) {
      const key = child.cid.toString();
      if (!sizes.has(key)) next.push(key);
      else if (sizes.get(key) !== child.size) throw corrupt("does not have the size that it claims");
      if (sizes.set(key, child.size).size > SPARE_BLOCKS + size / BYTES_PER_BLOCK) throw corrupt("has too many blocks");
    }
  };
  for (let level = [root.toString()], depth = 0; level.length > 0; depth++) {
    if (depth > MAX_DEPTH) throw corrupt("is nested too deeply");
    const next: string[] = [];
    // A generator, so that the first failure ends the other loops too.
    const queue = (function* (texts) {
      yield* texts;
    })(level);
    await Promise.all(
      Array.from({ length: AT_ONCE }, async () => {
        for (const text of queue) await visit(text, next);
      }),
    );
    level = next;
  }
  return { size, hashes };
}
