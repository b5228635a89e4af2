import { mkdir, open, readdir, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { writeAtomic } from "@conun/sdk/internal/node";
import { CHECKPOINT_LIMITS, type CheckpointRecord, checkpointRecordSchema } from "@conun/sdk/internal/pools";
import { storageError } from "@conun/sdk/internal/storage";
import * as z from "zod/mini";
import type { JobFiles } from "../files/job-files.ts";

/** After its last write. */
const KEPT_MS = { complete: 14 * 86_400_000, partial: 600_000 } as const;
/** What a copy counts for besides its bytes, so that tiny ones cannot fill the memory. */
const OVERHEAD_BYTES = 65_536;

const savedSchema = z.object({ version: z.literal(1), owner: z.string(), record: checkpointRecordSchema });

interface Copy {
  /** The job's requester. */
  readonly owner: string;
  readonly job: string;
  readonly size: number;
  written: number;
  writtenAt: number;
  /** Set once it is complete. */
  record?: CheckpointRecord;
}

export interface CopyPart extends Pick<Copy, "job" | "owner" | "size"> {
  readonly id: string;
  readonly at: number;
  readonly bytes: Uint8Array;
}

type Room = Pick<JobFiles, "requireRoom" | "occupy">;

const notFound = (id: string): Error => storageError("STORAGE_NOT_FOUND", `There is no checkpoint copy ${id}.`);

/** The copies of container tasks' checkpoints, as a file and a record each. They count towards the service's quota. */
export class CheckpointCopies {
  readonly #dataDir: string | null;
  readonly #room: Room;
  readonly #now: () => number;
  readonly #copies = new Map<string, Copy>();

  /** @param dataDir Null for a service without a disk, which takes no copies. */
  constructor(dataDir: string | null, room: Room, now: () => number) {
    this.#dataDir = dataDir;
    this.#room = room;
    this.#now = now;
  }

  /** It deletes what an interrupted upload has left. */
  async load(): Promise<void> {
    if (this.#dataDir === null) return;
    const names = await readdir(this.#folder).catch(() => []);
    for (const name of names.filter((one) => one.endsWith(".json"))) {
      await this.#loadRecord(join(this.#folder, name)).catch(() => undefined);
    }
    for (const name of names.filter((one) => !this.#copies.has(one.replace(/\.json$/, "")))) {
      await rm(join(this.#folder, name), { force: true });
    }
    await this.expire();
  }

  /** The furthest first. */
  list(name: string): CheckpointRecord[] {
    const records = [...this.#copies.values()].flatMap(({ record }) => (record?.name === name ? [record] : []));
    return records.sort((a, b) => b.progress - a.progress);
  }

  /** Parts come in order, and may be repeated. @throws StorageError `STORAGE_FULL`, `STORAGE_NOT_FOUND`, `STORAGE_BAD_INPUT` */
  async write({ id, at, bytes, ...declared }: CopyPart): Promise<void> {
    if (at === 0 && !this.#copies.has(id)) {
      await this.expire();
      await this.#room.requireRoom(declared.size + OVERHEAD_BYTES);
      await mkdir(this.#folder, { recursive: true });
      if (!this.#copies.has(id)) this.#add(id, { ...declared, written: 0, writtenAt: this.#now() });
    }
    const copy = this.#copies.get(id);
    if (copy?.job !== declared.job || copy.record !== undefined) throw notFound(id);
    if (at > copy.written || at + bytes.length > copy.size) {
      throw storageError("STORAGE_BAD_INPUT", `Copy ${id} has ${copy.written} of its ${copy.size} bytes.`);
    }
    await using file = await open(this.#pathOf(id), "a");
    await file.truncate(at);
    await file.writeFile(bytes);
    copy.written = at + bytes.length;
    copy.writtenAt = this.#now();
  }

  /** Lists a copy whose parts have all arrived, and deletes the task's oldest. @throws StorageError `STORAGE_NOT_FOUND` */
  async complete(record: CheckpointRecord): Promise<void> {
    const { id, job, name, storedSize, task } = record;
    const copy = this.#copies.get(id);
    if (copy?.job !== job || copy.size !== storedSize || copy.written !== storedSize) throw notFound(id);
    if (copy.record !== undefined) return;
    await using file = await open(this.#pathOf(id));
    await file.datasync();
    await writeAtomic(`${this.#pathOf(id)}.json`, JSON.stringify({ version: 1, owner: copy.owner, record }));
    copy.record = record;
    const own = this.list(name).filter((one) => one.job === job && one.task === task);
    for (const older of own.slice(CHECKPOINT_LIMITS.copies)) await this.#remove(older.id);
  }

  /** @throws StorageError `STORAGE_NOT_FOUND` */
  async read(id: string, at: number): Promise<Uint8Array> {
    const copy = this.#copies.get(id);
    if (copy?.record === undefined) throw notFound(id);
    await using file = await open(this.#pathOf(id)).catch(() => Promise.reject(notFound(id)));
    const part = Buffer.alloc(Math.max(0, Math.min(CHECKPOINT_LIMITS.partBytes, copy.size - at)));
    return part.subarray(0, (await file.read(part, 0, part.length, at)).bytesRead);
  }

  /** Deletes an owner's copies with a name, or of a job. @returns Their bytes. */
  free(owner: string, which: { readonly name: string } | { readonly job: string }): Promise<number> {
    const isMeant = ({ job, record }: Copy): boolean =>
      "job" in which ? job === which.job : record?.name === which.name;
    return this.#removeAll((copy) => copy.owner === owner && isMeant(copy));
  }

  async expire(): Promise<void> {
    const now = this.#now();
    await this.#removeAll(({ record, writtenAt }) => now > writtenAt + KEPT_MS[record ? "complete" : "partial"]);
  }

  async #loadRecord(path: string): Promise<void> {
    const { owner, record } = savedSchema.parse(JSON.parse(await readFile(path, "utf8")));
    const { size } = await stat(this.#pathOf(record.id));
    const { mtimeMs: writtenAt } = await stat(path);
    if (size === record.storedSize)
      this.#add(record.id, { owner, job: record.job, size, written: size, writtenAt, record });
  }

  #add(id: string, copy: Copy): void {
    this.#copies.set(id, copy);
    this.#room.occupy(copy.size + OVERHEAD_BYTES);
  }

  async #removeAll(isMeant: (copy: Copy) => boolean): Promise<number> {
    const meant = [...this.#copies].filter(([, copy]) => isMeant(copy));
    for (const [id] of meant) await this.#remove(id);
    return meant.reduce((sum, [, { written }]) => sum + written, 0);
  }

  async #remove(id: string): Promise<void> {
    const copy = this.#copies.get(id);
    if (copy === undefined) return;
    this.#copies.delete(id);
    this.#room.occupy(-copy.size - OVERHEAD_BYTES);
    for (const suffix of [".json", ""]) await rm(this.#pathOf(id) + suffix, { force: true });
  }

  get #folder(): string {
    if (this.#dataDir === null) throw storageError("STORAGE_FULL", "This service has no disk for checkpoints.");
    return join(this.#dataDir, "checkpoints");
  }

  #pathOf(id: string): string {
    return join(this.#folder, id);
  }
}
