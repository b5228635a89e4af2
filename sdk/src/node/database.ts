import { chmodSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";

export interface DatabaseOptions {
  /** Step `n` brings the database from version `n` to `n + 1`. Steps that were released never change. */
  readonly migrations: readonly string[];
  /** With `FULL`, the default, a commit survives a power cut. With `NORMAL`, it survives the death of the process. */
  readonly synchronous?: "FULL" | "NORMAL";
  /** Makes the error for a database that another process has open, or that a newer release wrote. */
  refuse(reason: "locked" | "newer", cause?: unknown): Error;
}

/**
 * Creates or migrates a database, which no other process can open until this one closes it or ends.
 *
 * @param path A file, or ":memory:".
 */
export function openExclusiveDatabase(path: string, options: DatabaseOptions): DatabaseSync {
  const { migrations, synchronous = "FULL", refuse } = options;
  const isFile = path !== ":memory:";
  if (isFile) mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  const database = new DatabaseSync(path);
  try {
    // SQLite gives the write-ahead log the mode that the database has when the log is created.
    if (isFile) chmodSync(path, 0o600);
    database.exec(`PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = ${synchronous}`);
    // Without these, macOS reports a write as done before the disk has it.
    if (synchronous === "FULL") database.exec("PRAGMA fullfsync = ON; PRAGMA checkpoint_fullfsync = ON");
    atomically(database, () => {
      const version = Number(database.prepare("PRAGMA user_version").get()?.user_version);
      if (version > migrations.length) throw refuse("newer");
      for (const step of migrations.slice(version)) database.exec(step);
      database.exec(`PRAGMA user_version = ${migrations.length}`);
    });
    return database;
  } catch (error) {
    database.close();
    throw /database is locked/.test(String(error)) ? refuse("locked", error) : error;
  }
}

/** Writes all or nothing. Inside another such write, it is part of that one. */
export function atomically(database: DatabaseSync, write: () => void): void {
  database.exec("SAVEPOINT whole");
  try {
    write();
    database.exec("RELEASE whole");
  } catch (error) {
    // After some errors, such as a full disk, SQLite has already rolled the transaction back.
    if (database.isTransaction) database.exec("ROLLBACK TO whole; RELEASE whole");
    throw error;
  }
}
