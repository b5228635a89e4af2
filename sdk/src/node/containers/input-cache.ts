import { existsSync, readdirSync, statfsSync, statSync } from "node:fs";
import { chmod, mkdir, rename, rm, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { HostFailure } from "@conun/vm";
import pLimit from "p-limit";
import { abortable } from "../../abort.ts";
import type { FileSource, StoredFile } from "../../files/stored-file.ts";
import type { Execution } from "../../runtimes/runtime.ts";
import { totalSize } from "../../sizes.ts";
import { downloadFile } from "../files/download.ts";
import { FILE_TIME } from "../images/image.ts";
import { touch } from "../last-use.ts";
import { digestOf } from "../packages/download.ts";
import { megabytes } from "../packages/progress.ts";
import { MIN_FREE_BYTES } from "./disk-watch.ts";
import { freeBytes } from "./folders.ts";

/** Smaller entries are assumed to be complete, because there may be very many. */
const CHECKED_BYTES = 16 * 2 ** 20;
const DOWNLOADS_AT_ONCE = 4;
/** Unused files are evicted to keep this much of the disk free for its owner. */
const SPARE_BYTES = 2 * 2 ** 30;

interface Entry {
  readonly folder: string;
  readonly size: number;
  users: number;
  /** Settles when the latest attempt to download it has ended. */
  turn: Promise<unknown>;
}

export interface InputRequest extends FileSource, Pick<Execution, "enclosedFiles"> {
  /** Requesters share no files: without root, a task can write to the one that is its standard input. */
  readonly requester: string;
  /** Bytes that the task may write. */
  readonly diskBytes: number;
  readonly onProgress?: ((done: number, total: number) => void) | undefined;
}

/** Files that stay in the cache until this is disposed of. */
export interface HeldInputs extends Disposable {
  pathOf(file: StoredFile): string;
}

const contentOf = ({ folder }: Entry): string => join(folder, "content");

/** An earlier draft may be read-only. */
async function replaceDraft(draft: string, content: Uint8Array): Promise<void> {
  await rm(draft, { force: true });
  await writeFile(draft, content, { flush: true });
}

/** Keeps the input files of tasks within a limit, and evicts those that were used least recently. */
export class InputCache {
  readonly maxBytes: number;
  readonly #folder: string;
  /** By folder, the most recently used last. */
  readonly #entries = new Map<string, Entry>();
  readonly #admitting = pLimit(1);
  readonly #evicting = pLimit(1);
  #released: PromiseWithResolvers<void> = Promise.withResolvers();

  constructor(parent: string, maxBytes: number) {
    this.maxBytes = maxBytes;
    this.#folder = parent;
    const found = readdirSync(parent).map((name) => ({
      folder: join(parent, name),
      size: Number.parseInt(name, 10) || 0,
      usedAt: statSync(join(parent, name), { throwIfNoEntry: false })?.mtimeMs ?? 0,
    }));
    for (const { folder, size } of found.sort((a, b) => a.usedAt - b.usedAt))
      this.#entries.set(folder, { folder, size, users: 0, turn: Promise.resolve() });
  }

  /** The disk's free bytes if the cache were empty. */
  availableBytes(): number {
    const complete = [...this.#entries.values()].filter(
      (entry) => entry.size < CHECKED_BYTES || existsSync(contentOf(entry)),
    );
    const { bavail, bsize } = statfsSync(this.#folder);
    return bavail * bsize + totalSize(complete);
  }

  /** Downloads what is missing. It waits while other tasks' files leave no room. @throws HostFailure; StorageError. */
  async acquire(files: readonly StoredFile[], request: InputRequest): Promise<HeldInputs> {
    const folderOf = ({ cid, size, key }: StoredFile): string =>
      join(this.#folder, `${size}-${digestOf(`${request.requester} ${cid} ${key}`)}`);
    const wanted = new Map(files.map((file) => [folderOf(file), file]));
    const entries = await this.#reserve(wanted, request.signal);
    try {
      const missing = entries.filter((entry) => !existsSync(contentOf(entry)));
      await this.makeRoom(totalSize(missing) + request.diskBytes);
      this.#requireRoom(missing);
      await this.#download(missing, wanted, request);
      for (const { folder } of entries) await touch(folder);
    } catch (error) {
      this.#release(entries);
      throw error;
    }
    return { pathOf: (file) => join(folderOf(file), "content"), [Symbol.dispose]: () => this.#release(entries) };
  }

  /** Evicts unused files until the cache is within its limit, and the disk has room for so many more bytes. */
  async makeRoom(bytes: number): Promise<void> {
    if (this.#entries.size === 0) return;
    await this.#evicting(async () => {
      const lacking = bytes + SPARE_BYTES - freeBytes(this.#folder);
      let excess = Math.max(lacking, totalSize([...this.#entries.values()]) - this.maxBytes);
      for (const entry of this.#entries.values()) {
        if (excess <= 0) break;
        if (entry.users > 0) continue;
        this.#entries.delete(entry.folder);
        excess -= entry.size;
        await rm(entry.folder, { recursive: true, force: true });
      }
    });
  }

  /** Tasks get their room in order and all at once, so that none starves and no two wait for each other. */
  async #reserve(wanted: ReadonlyMap<string, StoredFile>, signal: AbortSignal | undefined): Promise<Entry[]> {
    const bytes = totalSize([...wanted.values()]);
    if (bytes > this.maxBytes) {
      const message = `A task's input files have ${megabytes(bytes)}, and the input cache holds ${megabytes(this.maxBytes)}.`;
      throw new HostFailure("host-broken", message);
    }
    const heldByOthers = (): number =>
      totalSize([...this.#entries.values()].filter(({ folder, users }) => users > 0 && !wanted.has(folder)));
    const reserving = this.#admitting(async () => {
      while (heldByOthers() + bytes > this.maxBytes) await abortable(this.#released.promise, signal);
      return this.#evicting(() => [...wanted].map(([folder, { size }]) => this.#use(folder, size)));
    });
    return abortable(reserving, signal).catch((error: unknown) => {
      reserving.then((entries) => this.#release(entries)).catch(() => undefined);
      throw error;
    });
  }

  #use(folder: string, size: number): Entry {
    const entry = this.#entries.get(folder) ?? { folder, size, users: 0, turn: Promise.resolve() };
    entry.users++;
    this.#entries.delete(folder);
    this.#entries.set(folder, entry);
    return entry;
  }

  #release(entries: readonly Entry[]): void {
    for (const entry of entries) entry.users--;
    this.#released.resolve();
    this.#released = Promise.withResolvers();
  }

  #requireRoom(missing: readonly Entry[]): void {
    const needed = totalSize(missing.filter(({ folder }) => !existsSync(folder))) + MIN_FREE_BYTES;
    const free = freeBytes(this.#folder);
    if (free >= needed) return;
    const message = `The disk is full: a task's input files need ${megabytes(needed)}, and ${megabytes(free)} are free.`;
    throw new HostFailure("host-broken", message);
  }

  /** After a failure it stops the other downloads and waits for them, because their entries may then be evicted. */
  async #download(
    missing: readonly Entry[],
    files: ReadonlyMap<string, StoredFile>,
    { storage, providers, signal: given, onProgress, enclosedFiles }: InputRequest,
  ): Promise<void> {
    const failed = new AbortController();
    const signal = AbortSignal.any([failed.signal, ...(given ? [given] : [])]);
    const total = totalSize(missing);
    let done = 0;
    const onBytes = (bytes: number): void => {
      done += bytes;
      onProgress?.(done, total);
    };
    const fetch = async (entry: Entry, before: Promise<unknown>): Promise<void> => {
      await abortable(before, signal);
      if (existsSync(contentOf(entry))) return;
      const draft = join(entry.folder, "draft");
      await mkdir(entry.folder, { recursive: true });
      const file = files.get(entry.folder) as StoredFile;
      const enclosed = enclosedFiles?.get(file.cid);
      if (enclosed?.length === file.size) await replaceDraft(draft, enclosed);
      else await downloadFile(file, draft, { storage, providers, signal, onBytes });
      await chmod(draft, 0o555);
      await utimes(draft, FILE_TIME, FILE_TIME);
      await rename(draft, contentOf(entry));
    };
    await pLimit(DOWNLOADS_AT_ONCE).map(missing, (entry) => {
      const fetching = fetch(entry, entry.turn).catch((error: unknown) => failed.abort(error));
      entry.turn = Promise.all([entry.turn, fetching]);
      return fetching;
    });
    signal.throwIfAborted();
  }
}
