import type { DatabaseSync, StatementSync } from "node:sqlite";
import type { FileOwner, HeldStorage } from "@conun/sdk/internal/pools";

/**
 * `holds.cid` is a key of `pinned`. It is the CID of a pin, or `upload/FILE/OWNER/JOB` for blocks that have arrived and have no
 * pin yet. Only the latter have an `until` here. Times are Unix seconds.
 */
export const HOLD_TABLES = `
  CREATE TABLE holds (cid TEXT PRIMARY KEY, owner TEXT NOT NULL, job TEXT NOT NULL, until INTEGER) WITHOUT ROWID;
  CREATE INDEX holds_job ON holds (job, owner);
  CREATE INDEX holds_owner ON holds (owner);
  CREATE INDEX holds_until ON holds (until) WHERE until IS NOT NULL;
  CREATE TABLE freed (owner TEXT NOT NULL, job TEXT NOT NULL, UNIQUE (owner, job));
`;

const MAX_LISTED_JOBS = 10_000;
const MAX_FREED_JOBS = 100_000;

interface Database {
  readonly statement: DatabaseSync["prepare"];
  transaction<T>(work: () => T): T;
}

/** Which account and job each hold and each unfinished upload belongs to. */
export class HoldTable {
  readonly #database: Database;

  constructor(database: Database) {
    this.#database = database;
  }

  has(cid: string): boolean {
    return this.#sql("SELECT 1 FROM holds WHERE cid = ?").get(cid) !== undefined;
  }

  /** Records a pin as a hold, which takes its blocks over from the owner's uploads. Call it in the pin's transaction. */
  add(cid: string, { owner, job }: FileOwner): void {
    this.#sql("INSERT OR REPLACE INTO holds VALUES (?, ?, ?, NULL)").run(cid, owner, job);
    this.#sql(
      `DELETE FROM pinned INDEXED BY pinned_hash WHERE hash IN (SELECT hash FROM pinned WHERE cid = ?)
      AND cid > 'upload/' AND instr(cid, '/' || ? || '/')`,
    ).run(cid, owner);
    this.#sql(
      `DELETE FROM holds INDEXED BY holds_until WHERE until IS NOT NULL AND owner = ?
      AND NOT EXISTS (SELECT 1 FROM pinned WHERE pinned.cid = holds.cid)`,
    ).run(owner);
  }

  /** Keeps uploaded blocks that nothing else keeps. @param file The CID of the large file that they belong to, or "". */
  addUpload({ owner, job }: FileOwner, file: string, hashes: readonly string[], until: number): void {
    const key = `upload/${file}/${owner}/${job}`;
    const loose = hashes.filter((hash) => !this.isKept(hash));
    if (loose.length === 0) return;
    this.#database.transaction(() => {
      this.#sql("INSERT OR REPLACE INTO holds VALUES (?, ?, ?, ?)").run(key, owner, job, until);
      for (const hash of loose) this.#sql("INSERT OR IGNORE INTO pinned VALUES (?, ?)").run(key, hash);
    });
  }

  /** Whether a pin or an upload keeps a block. */
  isKept(hash: string): boolean {
    return this.#sql("SELECT 1 FROM pinned WHERE hash = ? LIMIT 1").get(hash) !== undefined;
  }

  /** What has arrived of a large file. */
  uploadedBytes(file: string): number {
    const query = "SELECT total(size) AS bytes FROM pinned JOIN blocks USING (hash) WHERE cid > ?1 AND cid < ?1 || '~'";
    return Number(this.#sql(query).get(`upload/${file}/`)?.bytes);
  }

  /** The CIDs of a job's holds. */
  pinsOf(job: string): string[] {
    return this.#column("SELECT cid FROM holds WHERE job = ? AND until IS NULL", job);
  }

  /** The keys of an owner's holds and uploads for a job. */
  keysOf({ owner, job }: FileOwner): string[] {
    return this.#column("SELECT cid FROM holds WHERE job = ? AND owner = ?", job, owner);
  }

  blocksOf(key: string): string[] {
    return this.#column("SELECT hash FROM pinned WHERE cid = ?", key);
  }

  list(owner: string): HeldStorage {
    const bytesOf = (which: string): string =>
      `SELECT total(size) AS bytes FROM blocks WHERE hash IN (SELECT hash FROM holds JOIN pinned USING (cid) WHERE ${which})`;
    const jobs = this.#sql(
      `SELECT job, max(coalesce(own.until, pins.until, 0)) AS until,
        (${bytesOf("job = own.job AND owner = ?1")}) AS bytes
      FROM holds AS own LEFT JOIN pins USING (cid) WHERE owner = ?1 GROUP BY job ORDER BY bytes DESC LIMIT ${MAX_LISTED_JOBS}`,
    ).all(owner) as unknown as HeldStorage["jobs"];
    return { jobs, bytes: Number(this.#sql(bytesOf("owner = ?")).get(owner)?.bytes) };
  }

  dropUpload(key: string): void {
    this.#database.transaction(() => {
      for (const table of ["pinned", "holds"]) this.#sql(`DELETE FROM ${table} WHERE cid = ?`).run(key);
    });
  }

  dropExpired(now: number): void {
    for (const key of this.#column("SELECT cid FROM holds WHERE until < ?", now)) this.dropUpload(key);
  }

  /** Freed jobs are remembered, or the rest of a group would bring their holds back. */
  setFreed({ owner, job }: FileOwner, isFreed: boolean): void {
    const change = isFreed
      ? "INSERT OR IGNORE INTO freed VALUES (?, ?)"
      : "DELETE FROM freed WHERE owner = ? AND job = ?";
    this.#sql(change).run(owner, job);
    this.#sql(`DELETE FROM freed WHERE rowid <= (SELECT max(rowid) FROM freed) - ${MAX_FREED_JOBS}`).run();
  }

  isFreed({ owner, job }: FileOwner): boolean {
    return this.#sql("SELECT 1 FROM freed WHERE owner = ? AND job = ?").get(owner, job) !== undefined;
  }

  #column(query: string, ...values: (string | number)[]): string[] {
    return this.#sql(query)
      .all(...values)
      .map((row) => String(Object.values(row)[0]));
  }

  #sql(query: string): StatementSync {
    return this.#database.statement(query);
  }
}
