import { existsSync } from "node:fs";
import { basename, dirname } from "node:path";
import { backup, DatabaseSync } from "node:sqlite";
import { workerError } from "../errors.ts";
import { requireAccess, requireFolder } from "./access.ts";
import { journalError, keepLoneLog, requireSound } from "./damage.ts";
import { MIGRATIONS } from "./migrations.ts";

/** Version of the schema that this worker writes. */
export const SCHEMA_VERSION = MIGRATIONS.length;

/**
 * Opens the worker's database, and brings an older one up to date after it was copied to
 * `<path>.v<old version>.backup`.
 *
 * Every commit is on disk before it returns (`synchronous = FULL`), but for those of {@link relaxed}: what is stored
 * before a transaction is sent stays.
 *
 * @throws WorkerError JOURNAL_NEWER if a newer worker wrote it, JOURNAL_DAMAGED if it is no sound database, STATE_UNUSABLE.
 */
export async function openDatabase(path: string, migrations: readonly string[] = MIGRATIONS): Promise<DatabaseSync> {
  prepareFolder(path);
  keepLoneLog(path);
  let database: DatabaseSync | undefined;
  try {
    database = new DatabaseSync(path);
    database.exec("PRAGMA busy_timeout = 5000; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;");
    // macOS takes a write for done that its disk has not got yet; elsewhere this changes nothing.
    database.exec("PRAGMA fullfsync = ON; PRAGMA checkpoint_fullfsync = ON;");
    requireSound(database);
    await migrate(database, path, migrations);
    return database;
  } catch (error) {
    database?.close();
    throw journalError(path, error);
  }
}

/** What a worker has to write in its state directory: the journal's files, and the folders beside them. */
const writtenBeside = (path: string): string[] => [
  ...["", "-wal", "-shm"].map((end) => basename(path) + end),
  ...["outputs", "jobs", "hub.json"],
];

/** Sees to it that the folder of a journal is there and can be used. Throws WorkerError STATE_UNUSABLE. */
export function prepareFolder(path: string): void {
  requireFolder(dirname(path), writtenBeside(path));
}

/** Looks at a journal without changing it, and throws what {@link openDatabase} would. Undefined if there is none. */
export function inspectDatabase(path: string): { readonly version: number; readonly commitments: number } | undefined {
  requireAccess(dirname(path), writtenBeside(path));
  if (!existsSync(path)) return undefined;
  try {
    using database = new DatabaseSync(path, { readOnly: true });
    requireSound(database);
    const version = versionOf(database, path, MIGRATIONS);
    if (version === 0) return undefined;
    return { version, commitments: Number(database.prepare("SELECT count(*) AS n FROM commitment").get()?.n) };
  } catch (error) {
    throw journalError(path, error);
  }
}

/**
 * Writes what may be lost with the machine's power, and only then: it is known from elsewhere. Nothing waits for the
 * disk.
 */
export function relaxed(database: DatabaseSync, write: () => void): void {
  database.exec("PRAGMA synchronous = NORMAL");
  try {
    write();
  } finally {
    database.exec("PRAGMA synchronous = FULL");
  }
}

/** Opens the database of a worker, running or not, for reading; undefined if there is none yet. */
export function readDatabase(path: string): DatabaseSync | undefined {
  try {
    return new DatabaseSync(path, { readOnly: true });
  } catch {
    return undefined;
  }
}

function versionOf(database: DatabaseSync, path: string, migrations: readonly string[]): number {
  const version = Number(database.prepare("PRAGMA user_version").get()?.user_version ?? 0);
  if (version > migrations.length) {
    throw workerError(
      "JOURNAL_NEWER",
      `The journal ${path} has schema version ${version}; this worker knows versions up to ${migrations.length}.`,
    );
  }
  return version;
}

async function migrate(database: DatabaseSync, path: string, migrations: readonly string[]): Promise<void> {
  const version = versionOf(database, path, migrations);
  if (version === migrations.length) return;
  if (version > 0) await backup(database, `${path}.v${version}.backup`);
  database.exec("BEGIN IMMEDIATE");
  try {
    for (const step of migrations.slice(version)) database.exec(step);
    database.exec(`PRAGMA user_version = ${migrations.length}`);
    database.exec("COMMIT");
  } catch (error) {
    database.exec("ROLLBACK");
    throw error;
  }
}
