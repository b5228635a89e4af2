import { chownSync, copyFileSync, existsSync, renameSync, rmSync, statSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { workerError } from "../../errors.ts";

const versionOf = (database: DatabaseSync): number =>
  Number(database.prepare("PRAGMA user_version").get()?.user_version ?? 0);

/**
 * Gives an older worker a journal that it can read: the backup from before the journal was brought up to date, with all
 * that was written since. The newer journal stays beside it as `<path>.v<its version>.newer`. No worker may run.
 *
 * @param schema Version of the journal that the older worker writes.
 * @throws WorkerError JOURNAL_NEWER, and leaves all as it was, if something would be lost.
 */
export function returnJournal(path: string, schema: number): void {
  if (!existsSync(path)) return;
  const newer = new DatabaseSync(path);
  const version = versionOf(newer);
  // All of it into the one file that is moved.
  newer.exec("PRAGMA wal_checkpoint(TRUNCATE)");
  newer.close();
  if (version <= schema) return;
  const backup = `${path}.v${schema}.backup`;
  if (!existsSync(backup)) throw lost(path, version, `there is no ${backup}`);
  const scratch = `${path}.returned`;
  copyFileSync(backup, scratch);
  try {
    carryOver(path, scratch);
  } catch (error) {
    rmSync(scratch, { force: true });
    throw lost(path, version, error instanceof Error ? error.message : String(error));
  }
  const { uid, gid } = statSync(path);
  if (process.platform !== "win32") chownSync(scratch, uid, gid);
  renameSync(path, `${path}.v${version}.newer`);
  for (const rest of ["-wal", "-shm"]) rmSync(`${path}${rest}`, { force: true });
  renameSync(scratch, path);
}

/** Writes into each table of the older journal what the newer one has in it. */
function carryOver(from: string, to: string): void {
  const older = new DatabaseSync(to);
  try {
    older.prepare("ATTACH ? AS newer").run(from);
    older.exec("BEGIN IMMEDIATE");
    const tables = older.prepare("SELECT name FROM main.sqlite_master WHERE type = 'table'").all();
    for (const { name } of tables) {
      const columns = older.prepare("SELECT name FROM pragma_table_info(?, 'main')").all(String(name));
      const list = columns.map((column) => `"${column.name}"`).join(", ");
      older.exec(
        `DELETE FROM main."${name}"; INSERT INTO main."${name}" (${list}) SELECT ${list} FROM newer."${name}"`,
      );
    }
    older.exec("COMMIT");
  } finally {
    older.close();
  }
}

const lost = (path: string, version: number, why: string): Error =>
  workerError(
    "JOURNAL_NEWER",
    `The journal ${path} of version ${version} cannot be downgraded without losing data: ${why}.`,
    {
      hint: "Keep the newer version of the worker: the journal holds what your stake depends on.",
    },
  );
