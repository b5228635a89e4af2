import { type FileOwner, type HeldStorage, mapAtOnce, rawCid } from "@conun/sdk/internal/pools";
import { DAG_PB, type GetBlock, parseCid, StorageError, type Stored, storageError } from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import type { CID } from "multiformats/cid";
import { type BlockFiles, cidOf, hashOf } from "../block-files.ts";
import { type WalkedFile, walkFile } from "../dag.ts";
import type { Ledger } from "../ledger.ts";
import type { BlockFetcher } from "../peers.ts";
import type { Pins } from "../pins.ts";
import type { NodeSettings } from "../settings.ts";
import { encodeHold, ownerOfHold } from "./hold-node.ts";

interface Parts {
  readonly ledger: Ledger;
  readonly files: BlockFiles;
  readonly pins: Pins;
  readonly fetcher: BlockFetcher;
}

interface Hold {
  readonly root: CID;
  readonly owner: FileOwner;
  readonly until: number | null;
}

/** How long an upload waits for its job. */
const UPLOAD_SECONDS = 7 * 86_400;
const BLOCKS_AT_ONCE = 4;
/** How long a hold fetches from the group before it answers. */
const STEP_MS = 30_000;

const freedError = ({ job }: FileOwner): Error =>
  storageError("STORAGE_NOT_FOUND", `The files of job ${job} were freed.`);

/** The input and output files of container tasks: docs/reference/storage.md, "Files of jobs". */
export class JobFiles {
  readonly #parts: Parts;
  readonly #settings: NodeSettings;

  constructor(parts: Parts, settings: NodeSettings) {
    this.#parts = parts;
    this.#settings = settings;
  }

  /** About how many bytes of a file have to be uploaded; null if all of it is kept here. */
  async missingBytes({ cid, size }: Stored, signal: AbortSignal): Promise<number | null> {
    const { ledger, files } = this.#parts;
    const root = parseCid(cid);
    if (ledger.holds.isKept(hashOf(root))) {
      try {
        const { hashes, missing } = await this.#survey(root, (block) => files.read(block), signal);
        if (missing.size === 0 && hashes.every((hash) => ledger.holds.isKept(hash))) return null;
      } catch (error) {
        if (!(error instanceof StorageError) || error.code !== "STORAGE_NOT_FOUND") throw error;
      }
    }
    return Math.max(0, size - ledger.holds.uploadedBytes(cid));
  }

  /** @throws StorageError `STORAGE_FULL` */
  requireRoom(bytes: number): Promise<void> {
    return this.#parts.files.requireSpare(bytes);
  }

  /** Counts bytes that are no blocks towards the quota. A negative number takes them back. */
  occupy(bytes: number): void {
    this.#parts.files.reserve(bytes);
  }

  /** Stores blocks, and keeps them until a hold takes them over. */
  async upload(owner: FileOwner, file: string, blocks: readonly Uint8Array[]): Promise<void> {
    const { ledger, files, pins } = this.#parts;
    await this.requireRoom(blocks.reduce((sum, { length }) => sum + length, 0));
    const hashes = await mapAtOnce(BLOCKS_AT_ONCE, blocks, async (block) => {
      const cid = await rawCid(block);
      await files.put(cid, block);
      return hashOf(cid);
    });
    ledger.holds.addUpload(owner, file, hashes, pins.until(this.#seconds() + UPLOAD_SECONDS) as number);
  }

  /**
   * Keeps files for a job.
   *
   * @returns False if it has fetched a part of them from the group, and has to be called again.
   * @throws StorageError `STORAGE_NOT_FOUND`, `STORAGE_FULL`
   */
  async hold(owner: FileOwner, held: readonly Stored[], wanted: number, signal: AbortSignal): Promise<boolean> {
    const { ledger, files, pins, fetcher } = this.#parts;
    const { cid: root, block } = await encodeHold(owner, held);
    await files.put(root, block);
    ledger.holds.setFreed(owner, false);
    // It takes blocks over from uploads, so it must not end before them. A registered job outlasts the retention.
    const allowed = pins.until(Math.max(wanted, this.#seconds() + UPLOAD_SECONDS)) as number;
    const until = Math.max(allowed, ledger.jobs.find(owner.job as Hex)?.until ?? 0);
    return this.#step({ root, owner, until }, fetcher([], signal), signal);
  }

  /** Copies a pin of another service of the group if it is a hold, and says whether it is. */
  async copy(cid: string, until: number | null, from: string, signal: AbortSignal): Promise<boolean> {
    const root = parseCid(cid);
    const get = this.#parts.fetcher([from], signal);
    const owner = root.code === DAG_PB ? await ownerOfHold(root, await get(root, signal)) : undefined;
    if (owner === undefined) return false;
    if (this.#parts.ledger.holds.isFreed(owner)) throw freedError(owner);
    while (!(await this.#step({ root, owner, until }, get, signal)));
    return true;
  }

  isHold(cid: string): boolean {
    return this.#parts.ledger.holds.has(cid);
  }

  /** The CIDs of a job's holds. */
  pinsOf(job: string): string[] {
    return this.#parts.ledger.holds.pinsOf(job);
  }

  list(owner: string): HeldStorage {
    return this.#parts.ledger.holds.list(owner);
  }

  /** Drops an owner's holds and uploads for a job, and deletes the blocks that nothing else keeps. @returns Bytes freed. */
  async free(owner: FileOwner): Promise<number> {
    const { ledger, files } = this.#parts;
    ledger.holds.setFreed(owner, true);
    let freed = 0;
    for (const key of ledger.holds.keysOf(owner)) {
      const hashes = ledger.holds.blocksOf(key);
      if (!ledger.unpin(key)) ledger.holds.dropUpload(key);
      const before = ledger.bytes;
      const dropped = ledger.dropLoose(hashes);
      freed += before - ledger.bytes;
      await files.removeFiles(dropped);
    }
    return freed;
  }

  /** Pins a hold if all its blocks are here, and otherwise fetches some. */
  async #step({ root, owner, until }: Hold, get: GetBlock, signal: AbortSignal): Promise<boolean> {
    const { ledger, files } = this.#parts;
    const { size, hashes, missing } = await this.#survey(root, get, signal);
    if (ledger.holds.isFreed(owner)) {
      await files.removeFiles(ledger.dropLoose(hashes));
      throw freedError(owner);
    }
    const [first, ...others] = missing.keys();
    if (first !== undefined) {
      // Files that are gone must not be reported as a lack of room.
      await get(cidOf(first), signal);
      await this.requireRoom(others.reduce((sum, hash) => sum + (missing.get(hash) ?? 0), 0));
      const endsAt = performance.now() + STEP_MS;
      while (others.length > 0 && performance.now() < endsAt) {
        await Promise.all(others.splice(-BLOCKS_AT_ONCE).map((hash) => get(cidOf(hash), signal)));
      }
      return false;
    }
    const pin = { cid: root.toString(), size, until };
    // Only its rows are charged: each job that reads a file would pay for its repeated blocks again.
    const surcharge = ledger.surcharge({ ...pin, size: 0 }, new Set(hashes));
    const record = (): void => ledger.holds.add(pin.cid, owner);
    return files.withRoom(surcharge, () => ledger.pin(pin, hashes, surcharge, record) !== null);
  }

  /** Walks a file without reading its leaves. `missing` has the sizes of those that are not here. */
  async #survey(
    root: CID,
    get: GetBlock,
    signal: AbortSignal,
  ): Promise<WalkedFile & { readonly missing: ReadonlyMap<string, number> }> {
    const missing = new Map<string, number>();
    const leafSize = async (cid: CID, declared: number): Promise<number> => {
      const size = await this.#parts.files.sizeOf(cid);
      if (size === undefined) missing.set(hashOf(cid), declared);
      return size ?? declared;
    };
    return { ...(await walkFile(root, get, { maxBytes: this.#settings.quotaBytes, signal, leafSize })), missing };
  }

  #seconds(): number {
    return Math.floor(this.#settings.now() / 1000);
  }
}
