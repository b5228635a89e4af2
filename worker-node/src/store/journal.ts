import type { DatabaseSync } from "node:sqlite";
import type { Hex } from "@conun/sdk";
import { workerError } from "../errors.ts";
import { relaxed } from "./database.ts";
import { versionOf } from "./queries.ts";
import { type Fields, Table } from "./table.ts";

/** A commitment with all that is needed to open it. */
export interface Commitment {
  readonly assignment: Hex;
  readonly job: Hex;
  readonly batch: bigint;
  readonly slot: number;
  readonly turn: number;
  readonly allotment: number;
  readonly commitment: Hex;
  readonly resultRoot: Hex;
  readonly totalSteps: bigint;
  readonly salt: Hex;
  /** Name of the outputs bundle in the bundle store. */
  readonly bundle: string;
  /** Where the outputs are, or will be; undefined before that is known. */
  readonly hint: string | undefined;
  /** Whether they are stored there. */
  readonly stored: boolean;
  /** Unix seconds. */
  readonly createdAt: number;
}

const FIELDS: Fields<Commitment> = {
  plain: [
    ...(["assignment", "job", "slot", "turn", "allotment", "commitment"] as const),
    ...(["resultRoot", "salt", "bundle", "hint", "createdAt"] as const),
  ],
  bigints: ["batch", "totalSteps"],
  flags: ["stored"],
};

/**
 * What the worker promised: every commitment stands here, on disk, before its transaction is sent. One assignment has
 * one commitment for ever.
 */
export class Journal {
  readonly #database: DatabaseSync;
  readonly #commitments: Table<Commitment>;
  #all: { readonly version: string; readonly entries: readonly Commitment[] } | undefined;

  constructor(database: DatabaseSync) {
    this.#database = database;
    this.#commitments = new Table(database, "commitment", FIELDS);
  }

  /**
   * Stores commitments, all or none; storing the same again changes nothing.
   *
   * @throws WorkerError SECOND_COMMITMENT if an assignment has another one.
   */
  commit(...entries: readonly Commitment[]): void {
    this.#database.exec("BEGIN IMMEDIATE");
    try {
      for (const entry of entries) this.#insert(entry);
      this.#database.exec("COMMIT");
    } catch (error) {
      this.#database.exec("ROLLBACK");
      throw error;
    }
  }

  find(assignment: Hex): Commitment | undefined {
    return this.#commitments.select("WHERE assignment = ?", assignment)[0];
  }

  /** A round asks for them once for each job, so they are read again only after a write. */
  all(): readonly Commitment[] {
    const version = versionOf(this.#database);
    if (this.#all?.version !== version)
      this.#all = { version, entries: this.#commitments.select("ORDER BY created_at, rowid") };
    return this.#all.entries;
  }

  /** The newest commitment to a result of a batch. */
  newest(job: Hex, batch: bigint): Commitment | undefined {
    const newest = "WHERE job = ? AND batch = ? ORDER BY created_at DESC, rowid DESC LIMIT 1";
    return this.#commitments.select(newest, job, String(batch))[0];
  }

  /** Notes where the outputs of an assignment will be. */
  placed(assignment: Hex, hint: string): void {
    const statement = this.#database.prepare("UPDATE commitment SET hint = ? WHERE assignment = ?");
    relaxed(this.#database, () => statement.run(hint, assignment));
  }

  /** Notes where the outputs of an assignment are. Where that is lost, they are stored once more. */
  published(assignment: Hex, hint: string): void {
    const statement = this.#database.prepare("UPDATE commitment SET hint = ?, stored = 1 WHERE assignment = ?");
    relaxed(this.#database, () => statement.run(hint, assignment));
  }

  /** Notes that the outputs of an assignment have to be stored again. */
  lost(assignment: Hex): void {
    this.#database.prepare("UPDATE commitment SET stored = 0 WHERE assignment = ?").run(assignment);
  }

  bundles(): ReadonlySet<string> {
    const rows = this.#database.prepare("SELECT DISTINCT bundle FROM commitment").all();
    return new Set(rows.map((row) => String(row.bundle)));
  }

  /** Removes the commitments of assignments that have ended for good. */
  forget(assignments: readonly Hex[]): void {
    const statement = this.#database.prepare("DELETE FROM commitment WHERE assignment = ?");
    relaxed(this.#database, () => {
      for (const assignment of assignments) statement.run(assignment);
    });
  }

  #insert(entry: Commitment): void {
    const before = this.find(entry.assignment);
    if (before !== undefined) {
      if (before.commitment === entry.commitment) return;
      throw workerError(
        "SECOND_COMMITMENT",
        `Slot ${entry.slot} of batch ${entry.batch} of job ${entry.job} (attempt ${entry.turn}) has the commitment ` +
          `${before.commitment} already; ${entry.commitment} was refused.`,
        { details: { assignment: entry.assignment, first: before.commitment, second: entry.commitment } },
      );
    }
    this.#commitments.insert(entry);
  }
}
