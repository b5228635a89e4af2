import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { ConunError } from "@conun/sdk";
import { payNodeError } from "../errors.ts";

/** Whose a database is, as its errors say. */
interface Owner {
  readonly code: "SELLER_BOOKS_UNUSABLE" | "HUB_JOURNAL_UNUSABLE";
  readonly rival: string;
}

const SELLER: Owner = { code: "SELLER_BOOKS_UNUSABLE", rival: "another seller with this account" };

/**
 * Opens a database that this process alone has until it closes it, or ends. Every commit is on disk before it returns.
 *
 * @param migrations Step `n` brings it from version `n` to `n + 1`. Steps that were released never change.
 * @throws PayNodeError with the owner's code.
 */
export function openDatabase(path: string, migrations: readonly string[], owner = SELLER): DatabaseSync {
  let database: DatabaseSync | undefined;
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    database = new DatabaseSync(path);
    database.exec("PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;");
    // macOS takes a write for done that its disk has not got yet; elsewhere this changes nothing.
    database.exec("PRAGMA fullfsync = ON; PRAGMA checkpoint_fullfsync = ON;");
    migrate(database, path, migrations, owner);
    return database;
  } catch (cause) {
    database?.close();
    if (cause instanceof ConunError) throw cause;
    const why = /locked/.test(String(cause)) ? `is in use by ${owner.rival}` : "cannot be opened";
    throw payNodeError(owner.code, `${path} ${why}.`, { cause });
  }
}

function migrate(database: DatabaseSync, path: string, migrations: readonly string[], owner: Owner): void {
  atomically(database, () => {
    const version = Number(database.prepare("PRAGMA user_version").get()?.user_version);
    if (version > migrations.length) {
      throw payNodeError(owner.code, `${path} was written by a newer version of CONUN.`);
    }
    for (const step of migrations.slice(version)) database.exec(step);
    database.exec(`PRAGMA user_version = ${migrations.length}`);
  });
}

/** Writes all or nothing; inside of another such writing it is part of that. */
export function atomically(database: DatabaseSync, write: () => void): void {
  database.exec("SAVEPOINT whole");
  try {
    write();
  } catch (error) {
    database.exec("ROLLBACK TO whole");
    throw error;
  } finally {
    database.exec("RELEASE whole");
  }
}

export const isOfDatabase = (error: unknown): boolean =>
  error instanceof Error && "code" in error && error.code === "ERR_SQLITE_ERROR";
