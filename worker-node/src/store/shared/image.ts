import { backup, DatabaseSync, type Session } from "node:sqlite";
import { promisify } from "node:util";
import { deflate, inflate } from "node:zlib";
import { workerError } from "../../errors.ts";
import { setAside } from "../damage.ts";

/** Bytes of a database file that say whether it has a log beside it. A copy in memory has none. */
const [JOURNAL_MODE, WITHOUT_LOG] = [[18, 19], 1] as const;

/** Tells what changes in a database. */
export class Recorder {
  readonly #database: DatabaseSync;
  #session: Session;

  constructor(database: DatabaseSync) {
    this.#database = database;
    this.#session = database.createSession();
  }

  /** What changed since it was asked last; undefined if nothing did. */
  changes(): Uint8Array | undefined {
    const changes = this.#session.changeset();
    if (changes.length === 0) return undefined;
    this.#renew();
    return changes;
  }

  /** The whole database as it is now; later changes go on from there. */
  whole(): Promise<Uint8Array> {
    this.#renew();
    const image = this.#database.serialize();
    for (const at of JOURNAL_MODE) image[at] = WITHOUT_LOG;
    return promisify(deflate)(image);
  }

  close(): void {
    this.#session.close();
  }

  #renew(): void {
    this.#session.close();
    this.#session = this.#database.createSession();
  }
}

/** A database in memory: a whole one, to which changes are added. */
export async function rebuild(whole: Uint8Array, changes: readonly Uint8Array[]): Promise<DatabaseSync> {
  const database = new DatabaseSync(":memory:");
  try {
    database.deserialize(await promisify(inflate)(whole));
    for (const change of changes) {
      if (!database.applyChangeset(change)) throw new Error("a change does not fit what was before it");
    }
    return database;
  } catch (cause) {
    database.close();
    const message = `The coordinators' shared journal cannot be reassembled: ${cause instanceof Error ? cause.message : cause}.`;
    throw workerError("JOURNAL_DAMAGED", message, {
      cause,
      hint: "Delete nothing on the coordinators. Stop them; the one that was active last has the whole journal: remove hub.json there and start it without store.postgres.",
    });
  }
}

/** Puts a database in place of what a file holds; whoever reads the file meanwhile sees one or the other. */
export async function replace(path: string, database: DatabaseSync): Promise<void> {
  try {
    await backup(database, path);
  } catch {
    // What is there is damaged, and may hold what the shared one lacks.
    setAside(path);
    await backup(database, path);
  }
}
