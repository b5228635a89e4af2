import type { DatabaseSync, StatementSync } from "node:sqlite";
import { openExclusiveDatabase } from "@conun/sdk/internal/database";
import { type LedgerTotals, type Pin, storageError } from "@conun/sdk/internal/storage";
import { HoldTable } from "./files/hold-table.ts";
import { JobBook } from "./job-book.ts";
import { SCHEMA } from "./ledger-schema.ts";
import { ReceiptBook } from "./receipt-book.ts";

/** About what the database needs to record that a pin holds a block. */
const PINNED_ROW_BYTES = 256;

/** Blocks that a pin has let go of since the last collection. */
const RELEASED = `
  CREATE TEMP TABLE released (hash TEXT NOT NULL);
  CREATE TEMP TRIGGER releasing AFTER DELETE ON pinned BEGIN INSERT INTO released VALUES (old.hash); END;
`;

/**
 * Opens the database of a storage node, created or brought up to date if need be.
 *
 * @param path File; ":memory:" for none.
 * @throws StorageError `STORAGE_BAD_INPUT` if another process has it open, or a newer version wrote it.
 */
export function openDatabase(path: string, schema: readonly string[] = SCHEMA): DatabaseSync {
  const refusals = {
    locked: ["is in use by another process", "Stop the other storage service, or use another data folder."],
    newer: ["was written by a newer version", "Update."],
  } as const;
  return openExclusiveDatabase(path, {
    migrations: schema,
    synchronous: "NORMAL",
    refuse(reason, cause) {
      const [what, hint] = refusals[reason];
      return storageError("STORAGE_BAD_INPUT", `${path} ${what}.`, cause, hint);
    },
  });
}

/**
 * The node's book: which blocks are on disk, which pins hold them and until when, and Helia's small entries. A block
 * is entered after its file is written and struck out before the file is removed, so an entry always has its file,
 * whenever the process dies.
 */
export class Ledger {
  /** Jobs whose outputs are taken. */
  readonly jobs: JobBook;
  /** Bundles that were signed for. */
  readonly receipts: ReceiptBook;
  readonly holds: HoldTable = new HoldTable(this);
  readonly #db: DatabaseSync;
  readonly #statements = new Map<string, StatementSync>();
  /** Counted along: counting a million rows takes too long for each status. */
  readonly #totals: { blocks: number; pins: number; bytes: number };
  /** Of the blocks that were stored before this time, only released ones can be without a pin. */
  #collected = 0;

  /**
   * @param path Database file, created if missing; ":memory:" for none.
   * @throws StorageError `STORAGE_BAD_INPUT` if another process has it open, or a newer version wrote it.
   */
  constructor(path: string) {
    this.#db = openDatabase(path);
    this.jobs = new JobBook(this.#db);
    this.receipts = new ReceiptBook(this.#db);
    this.#db.exec(RELEASED);
    const { blocks, bytes, pins } = {
      ...this.statement(
        "SELECT count(*) AS blocks, total(size) + (SELECT total(bytes) FROM surcharges) AS bytes, " +
          "(SELECT count(*) FROM pins) AS pins FROM blocks",
      ).get(),
    };
    this.#totals = { blocks: Number(blocks), pins: Number(pins), bytes: Number(bytes) };
  }

  get open(): boolean {
    return this.#db.isOpen;
  }

  close(): void {
    this.#statements.clear();
    this.#db.close();
  }

  totals(): LedgerTotals {
    return { ...this.#totals };
  }

  get bytes(): number {
    return this.#totals.bytes;
  }

  /** Enters a block that was written, or notes that it was stored again. */
  addBlock(hash: string, size: number, now: number, client = ""): void {
    const known = this.hasBlock(hash);
    this.statement(
      "INSERT INTO blocks VALUES (?, ?, ?, ?) ON CONFLICT (hash) DO UPDATE SET added = excluded.added",
    ).run(hash, size, now, client);
    this.#collected = Math.min(this.#collected, now);
    if (!known) this.#count(1, size);
  }

  /** Notes that all blocks of a pin were stored again. */
  touch(cid: string, now: number): void {
    this.statement("UPDATE blocks SET added = ? WHERE hash IN (SELECT hash FROM pinned WHERE cid = ?)").run(now, cid);
  }

  /** When a block was last stored, in milliseconds; 0 if it is not here. */
  addedAt(hash: string): number {
    return Number(this.statement("SELECT added FROM blocks WHERE hash = ?").get(hash)?.added ?? 0);
  }

  hasBlock(hash: string): boolean {
    return this.blockSize(hash) !== undefined;
  }

  blockSize(hash: string): number | undefined {
    return this.statement("SELECT size FROM blocks WHERE hash = ?").get(hash)?.size as number | undefined;
  }

  /** Strikes out a block, even a pinned one (its file turned out to be damaged). */
  dropBlock(hash: string): void {
    const row = this.statement("DELETE FROM blocks WHERE hash = ? RETURNING size").get(hash);
    if (row !== undefined) this.#count(-1, Number(row.size));
  }

  /** Strikes out the blocks that no pin holds and that were stored before `before`; their files are to be removed. */
  dropUnpinned(before: number): string[] {
    const drop = (which: string) =>
      this.statement(
        `DELETE FROM blocks WHERE ${which} AND NOT EXISTS (SELECT 1 FROM pinned WHERE pinned.hash = blocks.hash) ` +
          "RETURNING hash, size",
      );
    const rows = this.transaction(() => {
      const aged = drop("added >= ? AND added < ?").all(this.#collected, before);
      const released = drop("hash IN (SELECT hash FROM released) AND +added < ?").all(before);
      this.statement("DELETE FROM released").run();
      return [...aged, ...released];
    });
    this.#collected = before;
    for (const { size } of rows) this.#count(-1, Number(size));
    return rows.map(({ hash }) => String(hash));
  }

  /** Strikes out those of these blocks that no pin holds; their files are to be removed. */
  dropLoose(hashes: Iterable<string>): string[] {
    const dropped = [...new Set(hashes)].filter((hash) => !this.holds.isKept(hash));
    for (const hash of dropped) this.dropBlock(hash);
    return dropped;
  }

  /**
   * What a new pin adds to the quota beyond its blocks: the bytes that the file repeats, and the pin's rows. Blocks that it
   * shares with other files are counted once.
   */
  surcharge({ cid, size }: Pin, hashes: ReadonlySet<string>): number {
    if (hashes.size < 2 || this.getPin(cid) !== null) return 0;
    let repeated = size;
    for (const hash of hashes) repeated -= this.blockSize(hash) ?? 0;
    return Math.max(0, repeated) + PINNED_ROW_BYTES * hashes.size;
  }

  /**
   * Pins content, or prolongs its pin: null (until unpinned) outlasts every time.
   *
   * @param record Runs in the same transaction.
   * @returns The pin, or null if a block is no longer there.
   */
  pin(pin: Pin, hashes: Iterable<string>, surcharge = 0, record?: () => void): Pin | null {
    const isNew = this.getPin(pin.cid) === null;
    const pinned = this.transaction(() => {
      const unique = new Set(hashes);
      for (const hash of unique) if (!this.hasBlock(hash)) return null;
      this.statement(
        "INSERT INTO pins VALUES (?, ?, ?) ON CONFLICT (cid) DO UPDATE SET until = " +
          "CASE WHEN until IS NULL OR excluded.until IS NULL THEN NULL ELSE max(until, excluded.until) END",
      ).run(pin.cid, pin.size, pin.until);
      const insert = this.statement("INSERT OR IGNORE INTO pinned VALUES (?, ?)");
      for (const hash of unique) insert.run(pin.cid, hash);
      if (isNew && surcharge > 0) this.statement("INSERT INTO surcharges VALUES (?, ?)").run(pin.cid, surcharge);
      record?.();
      return this.getPin(pin.cid);
    });
    if (isNew && pinned !== null) {
      this.#totals.pins++;
      this.#totals.bytes += surcharge;
    }
    return pinned;
  }

  getPin(cid: string): Pin | null {
    const row = this.statement("SELECT size, until FROM pins WHERE cid = ?").get(cid);
    return row === undefined ? null : { cid, size: Number(row.size), until: row.until as number | null };
  }

  /** Whether all blocks of a pin are still there. */
  isWhole(cid: string): boolean {
    const missing = this.statement(
      "SELECT 1 FROM pinned WHERE cid = ? AND NOT EXISTS (SELECT 1 FROM blocks WHERE blocks.hash = pinned.hash) LIMIT 1",
    ).get(cid);
    return missing === undefined;
  }

  /** Drops a pin; false if there was none. */
  unpin(cid: string): boolean {
    return this.#dropPins("cid = ?", cid) > 0;
  }

  /** Drops the pins whose time is over; returns how many. */
  dropExpired(now: number): number {
    return this.#dropPins("until < ?", now);
  }

  getEntry(key: string): Uint8Array | undefined {
    return this.statement("SELECT value FROM entries WHERE key = ?").get(key)?.value as Uint8Array | undefined;
  }

  putEntry(key: string, value: Uint8Array): void {
    this.statement("INSERT OR REPLACE INTO entries VALUES (?, ?)").run(key, value);
  }

  dropEntry(key: string): void {
    this.statement("DELETE FROM entries WHERE key = ?").run(key);
  }

  /** Keys and values of all entries, in the order of the keys. */
  entries(): { key: string; value: Uint8Array }[] {
    return this.statement("SELECT key, value FROM entries ORDER BY key")
      .all()
      .map(({ key, value }) => ({ key: String(key), value: value as Uint8Array }));
  }

  /** For the books that share this database. */
  execute(sql: string): void {
    this.#db.exec(sql);
  }

  /** Prepared once. */
  statement(sql: string): StatementSync {
    let statement = this.#statements.get(sql);
    if (statement === undefined) {
      statement = this.#db.prepare(sql);
      this.#statements.set(sql, statement);
    }
    return statement;
  }

  transaction<T>(work: () => T): T {
    this.#db.exec("BEGIN IMMEDIATE");
    try {
      const result = work();
      this.#db.exec("COMMIT");
      return result;
    } catch (error) {
      // On a full disk SQLite has rolled back by itself.
      if (this.#db.isTransaction) this.#db.exec("ROLLBACK");
      throw error;
    }
  }

  #dropPins(which: string, value: string | number): number {
    const ofPins = `WHERE cid IN (SELECT cid FROM pins WHERE ${which})`;
    const [refund, dropped] = this.transaction((): [number, number] => {
      const surcharges = this.statement(`SELECT total(bytes) AS bytes FROM surcharges ${ofPins}`).get(value);
      for (const table of ["pinned", "receipts", "surcharges", "holds"])
        this.statement(`DELETE FROM ${table} ${ofPins}`).run(value);
      return [Number(surcharges?.bytes), Number(this.statement(`DELETE FROM pins WHERE ${which}`).run(value).changes)];
    });
    this.#totals.pins -= dropped;
    this.#totals.bytes -= refund;
    return dropped;
  }

  #count(blocks: 1 | -1, size: number): void {
    this.#totals.blocks += blocks;
    this.#totals.bytes += blocks * size;
  }
}
