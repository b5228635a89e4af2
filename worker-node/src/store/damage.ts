import { existsSync, renameSync, rmSync, statSync } from "node:fs";
import type { DatabaseSync } from "node:sqlite";
import { describeError } from "@conun/sdk";
import { WorkerError, workerError } from "../errors.ts";

/** SQLite's primary result codes. */
const [ERROR, CORRUPT, NOT_A_DATABASE] = [1, 11, 26];

/** What is told of a journal that was set aside, and the note that keeps where it is. */
export const DAMAGED = {
  note: "set-aside",
  what: "the journal was damaged: it was moved aside, and the worker continues with the readable part",
  todo: "Keep that file while results are open, and check the disk. `conun-worker why` says if an opening is missing.",
} as const;

const resultCode = (error: unknown): number | undefined =>
  error instanceof Error && "errcode" in error ? Number(error.errcode) & 0xff : undefined;

/** The error of the worker for one of SQLite about a journal; any other as it is. */
export function journalError(path: string, error: unknown): unknown {
  const code = resultCode(error);
  if (code === undefined || describeError(error).code === "DISK_FULL") return error;
  const why = (error as Error).message;
  // What the system refuses damages nothing; who moved the journal away for that would lose what opens its commitments.
  return [ERROR, CORRUPT, NOT_A_DATABASE].includes(code)
    ? workerError("JOURNAL_DAMAGED", `The journal ${path} cannot be read: ${why}.`, { cause: error })
    : workerError("STATE_UNUSABLE", `The system denies access to the journal ${path}: ${why}.`, { cause: error });
}

/** Reads all of a database. Throws as SQLite does where it meets damage. */
export function requireSound(database: DatabaseSync): void {
  const found = database.prepare("PRAGMA quick_check(1)").get()?.quick_check;
  if (found === "ok") return;
  throw Object.assign(new Error(String(found).replace(/\s+/g, " ")), { errcode: CORRUPT });
}

/** Whether the bytes of a journal are wrong; not where this version fails on a sound one. */
export function isCorrupt(error: unknown): boolean {
  const code = error instanceof WorkerError ? resultCode(error.cause) : undefined;
  return code === CORRUPT || code === NOT_A_DATABASE;
}

/** Gives a journal and its log another name in the same folder, where openings are still found. Returns that. */
export function setAside(path: string): string {
  const aside = `${path}.damaged-${new Date().toISOString().replace(/\D/g, "")}`;
  for (const end of ["-wal", ""]) if (existsSync(path + end)) renameSync(path + end, aside + end);
  rmSync(`${path}-shm`, { force: true });
  return aside;
}

/** SQLite deletes a log whose database is gone or empty, and the newest openings with it. */
export function keepLoneLog(path: string): void {
  const size = (file: string) => statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  if (size(path) === 0 && size(`${path}-wal`) > 0) setAside(path);
}

/** Copies into a new journal the tables of a damaged one that can still be read: books, the fleet's code. */
export function copyReadable(database: DatabaseSync, damaged: string): void {
  const attempt = (step: () => unknown): boolean => {
    try {
      step();
      return true;
    } catch {
      return false;
    }
  };
  const tables = database.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'").all();
  if (!attempt(() => database.prepare("ATTACH ? AS damaged").run(damaged))) return;
  for (const { name } of tables) {
    attempt(() => database.exec(`INSERT OR IGNORE INTO main."${name}" SELECT * FROM damaged."${name}" NOT INDEXED`));
  }
  database.exec("DETACH damaged");
}
