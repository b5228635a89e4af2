import { existsSync } from "node:fs";
import { dirname } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { describeError } from "@conun/sdk";
import { workerError } from "../errors.ts";
import { copyReadable, DAMAGED, isCorrupt, setAside } from "./damage.ts";
import { openDatabase, prepareFolder } from "./database.ts";
import type { Keeper, KeeperOptions } from "./keeper.ts";
import { Notes } from "./notes.ts";
import { readMembership } from "./shared/membership.ts";

/** Throws WorkerError `JOURNAL_SHARED`, and what {@link openDatabase} throws where the journal is this worker's alone. */
export async function openKeeper(options: KeeperOptions): Promise<Keeper> {
  const { config, path } = options;
  prepareFolder(path);
  if (config.store.postgres !== undefined) {
    const { SharedKeeper } = await import("./shared/shared-keeper.ts");
    return new SharedKeeper({ ...options, postgres: config.store.postgres });
  }
  if ((await readMembership(dirname(path))).journal !== undefined) {
    throw workerError(
      "JOURNAL_SHARED",
      `Coordinators share the journal ${path} in PostgreSQL, and store.postgres is not set.`,
    );
  }
  let isNew = !existsSync(path);
  const database = await openDatabase(path).catch((error: unknown) => {
    if (!isCorrupt(error)) throw error;
    isNew = true;
    return beginAnew(options, error);
  });
  return {
    isNew,
    open: async () => database,
    confirmed: async () => {},
    lost: new AbortController().signal,
    neighbours: [],
    close: async () => database.close(),
  };
}

/** Deadlines do not wait for somebody who mends a journal: the worker goes on with what can be saved of it. */
async function beginAnew({ log, path }: KeeperOptions, error: unknown): Promise<DatabaseSync> {
  const aside = setAside(path);
  const database = await openDatabase(path);
  copyReadable(database, aside);
  new Notes(database).set(DAMAGED.note, aside);
  log.error({ code: "JOURNAL_DAMAGED", why: describeError(error).message, aside, hint: DAMAGED.todo }, DAMAGED.what);
  return database;
}
