import type { DatabaseSync, SQLInputValue, StatementSync } from "node:sqlite";
import { atomically, openExclusiveDatabase } from "@conun/sdk/internal/database";
import { networkError } from "../errors.ts";

/** In a validator's `data` folder. */
export const SCHEDULER_FILE = "scheduler.db";

const MIGRATIONS = [
  `CREATE TABLE jobs (
    id INTEGER PRIMARY KEY, user TEXT NOT NULL, name TEXT NOT NULL, title TEXT NOT NULL, created_at REAL NOT NULL,
    status TEXT NOT NULL DEFAULT 'open', tasks INTEGER NOT NULL DEFAULT 0, results INTEGER NOT NULL DEFAULT 0,
    failed INTEGER NOT NULL DEFAULT 0, fetched INTEGER NOT NULL DEFAULT 0, fetched_at REAL NOT NULL DEFAULT 0,
    freed INTEGER NOT NULL DEFAULT 0, micros INTEGER NOT NULL DEFAULT 0, peaks BLOB NOT NULL DEFAULT x'',
    input_bytes INTEGER NOT NULL DEFAULT 0, output_bytes INTEGER NOT NULL DEFAULT 0,
    kept_bytes INTEGER NOT NULL DEFAULT 0, unwatched_since REAL, budget INTEGER,
    added INTEGER NOT NULL DEFAULT 0, is_paused INTEGER NOT NULL DEFAULT 0, is_bundled INTEGER NOT NULL,
    is_over_budget INTEGER NOT NULL DEFAULT 0, is_private INTEGER NOT NULL, is_mixed INTEGER NOT NULL, checks TEXT,
    is_shared INTEGER NOT NULL DEFAULT 0, check_state TEXT NOT NULL, check_micros INTEGER NOT NULL DEFAULT 0,
    is_stopped_by_administrator INTEGER NOT NULL DEFAULT 0, is_provisional INTEGER NOT NULL, UNIQUE (name, user));
  CREATE INDEX jobs_of_users ON jobs (user, id);
  CREATE INDEX live_jobs ON jobs (id) WHERE status IN ('open', 'complete', 'closing');
  CREATE INDEX kept_jobs ON jobs (fetched_at) WHERE kept_bytes > 0;
  CREATE TABLE descriptions (job INTEGER PRIMARY KEY, bytes BLOB NOT NULL);
  CREATE TABLE tasks (
    id INTEGER PRIMARY KEY, job INTEGER NOT NULL, "index" INTEGER NOT NULL, threads INTEGER NOT NULL,
    memoryMib INTEGER NOT NULL, gpus INTEGER NOT NULL, seconds INTEGER NOT NULL, avoid TEXT NOT NULL, replaces INTEGER,
    status TEXT NOT NULL, machines TEXT NOT NULL, lost TEXT NOT NULL, starts INTEGER NOT NULL);
  CREATE INDEX unfinished_tasks ON tasks (job, status, "index") WHERE status != 'finished';
  CREATE TABLE inputs (task INTEGER PRIMARY KEY, bytes BLOB NOT NULL);
  CREATE TABLE results (
    job INTEGER NOT NULL, position INTEGER NOT NULL, "index" INTEGER NOT NULL, code INTEGER NOT NULL,
    micros INTEGER NOT NULL, machine TEXT NOT NULL, input_hash BLOB NOT NULL, output_hash BLOB NOT NULL,
    task INTEGER NOT NULL, may_retry INTEGER NOT NULL, is_corrected INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (job, position)) WITHOUT ROWID;
  CREATE INDEX retriable_results ON results (job, "index") WHERE may_retry;
  CREATE TABLE outputs (job INTEGER NOT NULL, position INTEGER NOT NULL, bytes BLOB NOT NULL, UNIQUE (job, position));
  CREATE TABLE usage (
    user TEXT NOT NULL, day INTEGER NOT NULL, micros INTEGER NOT NULL, gpu_micros INTEGER NOT NULL, jobs INTEGER NOT NULL,
    PRIMARY KEY (user, day)) WITHOUT ROWID;
  CREATE TABLE unsettled (job INTEGER PRIMARY KEY, spec TEXT, since INTEGER NOT NULL);
  CREATE TABLE statements (
    job INTEGER NOT NULL, batch INTEGER NOT NULL, results INTEGER NOT NULL, micros INTEGER NOT NULL,
    root TEXT NOT NULL, paid_in TEXT, PRIMARY KEY (job, batch)) WITHOUT ROWID;`,
];

const REFUSALS = { locked: "is in use by another process", newer: "was written by a newer version of CONUN" };

/** Makes the error for a database that cannot be opened. */
export const refusalFor =
  (path: string) =>
  (reason: keyof typeof REFUSALS, cause: unknown): Error =>
    networkError("MEMBER_FOLDER_INVALID", `${path} ${REFUSALS[reason]}.`, { cause });

/** The scheduler's database. Every commit is on disk before it returns. */
export class Database implements Disposable {
  readonly #connection: DatabaseSync;
  readonly #prepared = new Map<string, StatementSync>();

  /** @throws NetworkError `MEMBER_FOLDER_INVALID` */
  constructor(path: string) {
    this.#connection = openExclusiveDatabase(path, { migrations: MIGRATIONS, refuse: refusalFor(path) });
  }

  /** @returns The id of the last inserted row. */
  run(sql: string, ...values: SQLInputValue[]): number {
    return Number(this.#prepare(sql).run(...values).lastInsertRowid);
  }

  get<Row>(sql: string, ...values: SQLInputValue[]): Row | undefined {
    return this.#prepare(sql).get(...values) as Row | undefined;
  }

  all<Row>(sql: string, ...values: SQLInputValue[]): Row[] {
    return this.#prepare(sql).all(...values) as Row[];
  }

  transaction(write: () => void): void {
    atomically(this.#connection, write);
  }

  /** Writes a consistent copy to a new file. */
  copyTo(path: string): void {
    this.run("VACUUM INTO ?", path);
  }

  [Symbol.dispose](): void {
    this.#connection[Symbol.dispose]();
  }

  #prepare(sql: string): StatementSync {
    return this.#prepared.getOrInsertComputed(sql, () => this.#connection.prepare(sql));
  }
}
