import type { Dirent } from "node:fs";
import { opendir, readFile, rm, stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import { sizeText } from "@conun/sdk/internal/pools";
import { checkBlock, MAX_BLOCK_BYTES, StorageError, storageError } from "@conun/sdk/internal/storage";
import type { Blockstore } from "interface-blockstore";
import { base32upper } from "multiformats/bases/base32";
import { CID } from "multiformats/cid";
import * as raw from "multiformats/codecs/raw";
import * as Digest from "multiformats/hashes/digest";
import type { Ledger } from "./ledger.ts";
import { QuotaShares, storingClient } from "./quota-shares.ts";
import type { NodeSettings } from "./settings.ts";

/** Key of a block in the ledger: blocks of the same bytes are one, whatever their codec. */
export const hashOf = (cid: CID): string => Buffer.from(cid.multihash.bytes).toString("base64url");

/** A CID for such a key. */
export const cidOf = (hash: string): CID => CID.createV1(raw.code, Digest.decode(Buffer.from(hash, "base64url")));

/** The least that a file takes on disk. The quota allows one block for each of these, and `SPARE_BLOCKS` more. */
export const FILE_BYTES = 4096;
const SPARE_BLOCKS = 256;

/** Files of jobs leave this much of the quota and of the disk to results, the database and a validator's chain. */
const reserveOf = (bytes: number): number => Math.min(bytes / 20, 2 ** 30);

/** Ending of the files of `blockstore-fs`, whose names are multihashes in base 32. */
const EXTENSION = ".data";

/** Key of the block that a file holds; undefined for a file that is none of a block. */
function hashOfFile(name: string): string | undefined {
  if (!name.endsWith(EXTENSION)) return undefined;
  try {
    return Buffer.from(base32upper.decode(name.slice(0, -EXTENSION.length))).toString("base64url");
  } catch {
    return undefined;
  }
}

/** Where `blockstore-fs` keeps a block. Its own reader takes 64 KiB at a time, and does not tell sizes. */
function pathOf(folder: string, cid: CID): string {
  const name = base32upper.encode(cid.multihash.bytes);
  return join(folder, name.slice(-2), name + EXTENSION);
}

/** How an open network's validator makes room at the expense of unfunded content. */
export interface Eviction {
  readonly hasAllowances: boolean;
  /** About how many bytes it can make room for. */
  readonly uploadBytes: number;
  makeRoom(): Promise<void>;
}

/**
 * Blocks as files, counted by the ledger and kept within a quota. What is read is checked: a file that the disk
 * damaged is struck out and counts as missing, so that storing or fetching it again repairs it.
 */
export class BlockFiles {
  eviction: Eviction | undefined;
  readonly #ledger: Ledger;
  readonly #settings: NodeSettings;
  readonly #store: Blockstore;
  readonly #shares: QuotaShares;
  readonly #busy = new Map<string, Promise<unknown>>();
  readonly #since = Date.now();
  #reserved = 0;

  private constructor(ledger: Ledger, settings: NodeSettings, store: Blockstore) {
    this.#ledger = ledger;
    this.#settings = settings;
    this.#store = store;
    this.#shares = new QuotaShares(settings.quotaBytes, settings.now);
  }

  /** Opens the folder, created if missing. */
  static async open(ledger: Ledger, settings: NodeSettings): Promise<BlockFiles> {
    if (settings.folder === null) {
      const { MemoryBlockstore } = await import("blockstore-core/memory");
      return new BlockFiles(ledger, settings, new MemoryBlockstore());
    }
    const { FsBlockstore } = await import("blockstore-fs");
    const store = new FsBlockstore(settings.folder);
    await store.open();
    return new BlockFiles(ledger, settings, store);
  }

  async put(cid: CID, bytes: Uint8Array): Promise<void> {
    const hash = hashOf(cid);
    const client = this.eviction?.hasAllowances ? storingClient() : undefined;
    // Before the block's turn, which the eviction may need.
    await this.eviction?.makeRoom();
    await this.#alone(hash, async () => {
      const enter = (): void => this.#ledger.addBlock(hash, bytes.length, this.#settings.now(), client);
      if (this.#ledger.hasBlock(hash)) enter();
      else await this.withRoom(bytes.length, () => this.#write(cid, bytes).then(enter));
    });
  }

  /** As peers are served by bitswap. */
  async *get(cid: CID): AsyncGenerator<Uint8Array> {
    try {
      yield await this.read(cid);
    } catch (error) {
      // The name is what the interface asks for: bitswap tells a peer that a block is missing by it.
      if (error instanceof StorageError && error.code === "STORAGE_NOT_FOUND") error.name = "NotFoundError";
      throw error;
    }
  }

  /** A block. Throws StorageError `STORAGE_NOT_FOUND`, also for one whose file is damaged. */
  async read(cid: CID): Promise<Uint8Array> {
    const hash = hashOf(cid);
    const missing = (why: string, cause?: unknown): StorageError =>
      storageError("STORAGE_NOT_FOUND", `Block ${cid} is not here${why}.`, cause);
    if (!this.#ledger.hasBlock(hash)) throw missing("");
    let bytes: Uint8Array | undefined;
    try {
      const { folder } = this.#settings;
      bytes = await (folder === null ? wholeBlock(this.#store.get(cid)) : readFile(pathOf(folder, cid)));
      await checkBlock(cid, bytes);
      return bytes;
    } catch (error) {
      const gone = error instanceof Error && error.message.includes("ENOENT");
      if (bytes === undefined && !gone)
        throw storageError("STORAGE_UNREACHABLE", `Block ${cid} cannot be read.`, error);
      await this.delete(cid);
      throw missing(": its file was damaged and has been removed", error);
    }
  }

  /** Undefined if a block is not here. One whose file has another size, as after a power cut, is removed. */
  async sizeOf(cid: CID): Promise<number | undefined> {
    const { folder } = this.#settings;
    const size = this.#ledger.blockSize(hashOf(cid));
    if (size === undefined || folder === null) return size;
    if ((await stat(pathOf(folder, cid)).catch(() => undefined))?.size === size) return size;
    return (await this.read(cid).catch(() => undefined))?.length;
  }

  async delete(cid: CID): Promise<void> {
    const hash = hashOf(cid);
    await this.#alone(hash, async () => {
      this.#ledger.dropBlock(hash);
      await this.#store.delete(cid);
    });
  }

  /** Removes the files of blocks that the ledger has struck out. */
  async removeFiles(hashes: Iterable<string>): Promise<void> {
    for (const hash of hashes) {
      await this.#alone(hash, async () => {
        if (!this.#ledger.hasBlock(hash)) await this.#store.delete(cidOf(hash));
      });
    }
  }

  /** Removes files that an earlier process left without having entered them; returns how many. */
  async sweep(): Promise<number> {
    const { folder } = this.#settings;
    if (folder === null) return 0;
    let removed = 0;
    for await (const entry of filesIn(folder)) {
      const path = join(entry.parentPath, entry.name);
      const hash = hashOfFile(entry.name);
      if (hash !== undefined && this.#ledger.hasBlock(hash)) continue;
      const info = await stat(path).catch(() => undefined);
      if (info === undefined || info.mtimeMs >= this.#since) continue;
      await rm(path, { force: true });
      removed++;
    }
    return removed;
  }

  /** Runs work that adds `bytes` to the quota. Throws StorageError `STORAGE_FULL` if they do not fit. */
  async withRoom<T>(bytes: number, work: () => Promise<T> | T): Promise<T> {
    const { quotaBytes, makeRoom } = this.#settings;
    // A pin that repeats blocks takes its space at once, and must leave some for uploads until it is evicted.
    const reserve = this.eviction?.hasAllowances && bytes > MAX_BLOCK_BYTES ? reserveOf(quotaBytes) : 0;
    const freeBytes = (): number => quotaBytes - reserve - this.#ledger.bytes - this.#reserved;
    const freeFiles = (): number => SPARE_BLOCKS + Math.floor(quotaBytes / FILE_BYTES) - this.#ledger.totals().blocks;
    if (freeBytes() < bytes || freeFiles() < 1) await makeRoom();
    if (freeBytes() < bytes || freeFiles() < 1) {
      const how = freeFiles() < 1 ? `, as each block takes at least ${FILE_BYTES} on disk` : "";
      throw storageError(
        "STORAGE_FULL",
        `No room for ${bytes} bytes: the quota of ${quotaBytes} bytes is used up${how}.`,
      );
    }
    if (!this.eviction?.hasAllowances) {
      this.#shares.spend(Math.max(bytes, FILE_BYTES), Math.min(freeBytes(), freeFiles() * FILE_BYTES));
    }
    this.#reserved += bytes;
    try {
      return await work();
    } finally {
      this.#reserved -= bytes;
    }
  }

  /** Throws StorageError `STORAGE_FULL` unless files of this size leave the reserves of the quota and of the disk. */
  async requireSpare(bytes: number): Promise<void> {
    const { quotaBytes, makeRoom } = this.#settings;
    const lack = async (): Promise<string | undefined> => {
      const unused = quotaBytes - reserveOf(quotaBytes) - this.#ledger.bytes;
      const ofQuota = Math.max(unused, this.eviction?.uploadBytes ?? unused) - this.#reserved;
      const disk = await this.#disk();
      // Writes in progress may already be on the disk, so they are not subtracted again. Its reserve covers the others.
      const ofDisk = disk === undefined ? ofQuota : disk.free - reserveOf(disk.size);
      const spare = Math.max(0, Math.min(ofQuota, ofDisk));
      const limit = ofDisk < ofQuota ? "disk" : `quota of ${sizeText(quotaBytes)}`;
      return bytes <= spare ? undefined : `${limit} has room for ${sizeText(spare)}`;
    };
    if ((await lack()) === undefined) return;
    await makeRoom();
    const reason = await lack();
    if (reason === undefined) return;
    throw storageError("STORAGE_FULL", `The files need ${sizeText(bytes)} more, but the storage service's ${reason}.`);
  }

  reserve(bytes: number): void {
    this.#reserved += bytes;
  }

  async #write(cid: CID, bytes: Uint8Array): Promise<void> {
    try {
      await this.#store.put(cid, bytes);
    } catch (error) {
      const free = (await this.#disk())?.free;
      if (free !== undefined && free < 2 * bytes.length) throw storageError("STORAGE_FULL", "The disk is full.", error);
      throw error;
    }
  }

  async #disk(): Promise<{ readonly free: number; readonly size: number } | undefined> {
    if (this.#settings.folder === null) return undefined;
    const { bavail, blocks, bsize } = await statfs(this.#settings.folder);
    return { free: bavail * bsize, size: blocks * bsize };
  }

  /** Writes and removals of one block run one after another. */
  async #alone<T>(hash: string, work: () => Promise<T>): Promise<T> {
    const before = this.#busy.get(hash);
    const turn = (async () => {
      await before?.catch(() => undefined);
      return work();
    })();
    this.#busy.set(hash, turn);
    try {
      return await turn;
    } finally {
      if (this.#busy.get(hash) === turn) this.#busy.delete(hash);
    }
  }
}

/** One at a time: there may be millions. */
async function* filesIn(folder: string): AsyncGenerator<Dirent> {
  for await (const entry of await opendir(folder, { bufferSize: 256 })) {
    if (entry.isDirectory()) yield* filesIn(join(folder, entry.name));
    else if (entry.isFile()) yield entry;
  }
}

async function wholeBlock(source: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for await (const part of source) parts.push(part);
  return parts.length === 1 && parts[0] !== undefined ? parts[0] : Buffer.concat(parts);
}
