import { closeSync, mkdirSync, openSync } from "node:fs";
import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { payError } from "../pay/errors.ts";
import type { PayStore } from "../pay/store/store.ts";
import { requirePrivate } from "./atomic.ts";

/** A store in a file. */
export interface PayFile extends PayStore, Disposable {
  close(): void;
}

/**
 * A file for a purse or a till, made if need be, that only its owner can read. It survives a kill, and several processes
 * may use it at once.
 *
 * @throws ConunError `PAY_STORE_UNUSABLE`, `KEYSTORE_EXPOSED`.
 */
export async function openPayStore(path: string): Promise<PayFile> {
  const database = open(path);
  await requirePrivate(path).catch((error: unknown) => {
    database.close();
    throw error;
  });
  const one = database.prepare("SELECT value FROM pay WHERE key = ?");
  const put = database.prepare("INSERT OR REPLACE INTO pay VALUES (?, ?)");
  const range = (order: string) =>
    database.prepare(`SELECT value FROM pay WHERE key >= ? AND key < ? ORDER BY key ${order} LIMIT ?`);
  const [up, down] = [range("ASC"), range("DESC")];
  const get = (key: string) => one.get(key)?.value as string | undefined;
  const close = (): void => {
    if (database.isOpen) database.close();
  };
  return {
    get: async (key) => get(key),
    list: async ({ from, to, limit, reverse }) =>
      (reverse ? down : up).all(from, to, limit).map(({ value }) => value as string),
    async update(keys, change) {
      database.exec("BEGIN IMMEDIATE");
      try {
        for (const [key, value] of Object.entries(change(keys.map(get)))) put.run(key, value);
        database.exec("COMMIT");
      } finally {
        if (database.isTransaction) database.exec("ROLLBACK");
      }
    },
    close,
    [Symbol.dispose]: close,
  };
}

function open(path: string): DatabaseSync {
  let database: DatabaseSync | undefined;
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    create(path);
    database = new DatabaseSync(path);
    // No log beside the file: a copy of it is whole. EXTRA: the end of a step is on the disk, too.
    database.exec("PRAGMA busy_timeout = 30000; PRAGMA synchronous = EXTRA; PRAGMA fullfsync = ON;");
    database.exec("CREATE TABLE IF NOT EXISTS pay (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID");
    return database;
  } catch (cause) {
    database?.close();
    const hint = "Name a file that this program made, or a new one in a folder that you may write.";
    throw payError("PAY_STORE_UNUSABLE", `${path} cannot be used as a store.`, { cause, hint });
  }
}

/** One that is there is not opened: closing it would end the locks that this process holds on it. */
function create(path: string): void {
  try {
    closeSync(openSync(path, "wx", 0o600));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
  }
}
