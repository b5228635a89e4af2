// The inputs that a retry needs: those of failed tasks, and of the tasks that a cancelled job has dropped.
import type { Database } from "./database.ts";

export interface KeptInput {
  readonly index: number;
  /** The task's id. */
  readonly task: number;
  readonly size: number;
}

/** A dropped task's input stays where it was, so that a cancellation needs no room on the disk. */
const DROPPED = `FROM tasks JOIN inputs ON task = tasks.id WHERE job = ?1 AND status = 'queued' AND status != 'finished'
  AND (SELECT status FROM jobs WHERE id = ?1) = 'cancelled'`;

/** The queries for those inputs. The caller makes the transaction, and counts the bytes. */
export class KeptInputs {
  readonly #database: Database;

  constructor(database: Database) {
    this.#database = database;
  }

  /** Call it before the task's result is stored. @returns The size of the input. */
  addFailed(task: number): number {
    const sql = `INSERT INTO failed_inputs SELECT job, "index", id, bytes FROM tasks JOIN inputs ON task = id WHERE id = ?
      RETURNING length(bytes) AS size`;
    return (this.#database.get(sql, task) as KeptInput).size;
  }

  /** In the order of their indexes. */
  list(job: number, from: number, limit: number): KeptInput[] {
    const sql = `SELECT "index", task, length(bytes) AS size FROM failed_inputs WHERE job = ?1 AND "index" >= ?2
      UNION ALL SELECT "index", task, length(bytes) ${DROPPED} AND "index" >= ?2 ORDER BY "index" LIMIT ?3`;
    return this.#database.all(sql, job, from, limit);
  }

  bytes(job: number, { index, task }: KeptInput): Uint8Array {
    const sql = `SELECT bytes FROM failed_inputs WHERE job = ? AND "index" = ? UNION ALL SELECT bytes FROM inputs WHERE task = ?`;
    return (this.#database.get(sql, job, index, task) as { bytes: Uint8Array }).bytes;
  }

  /** @returns The number of bytes that were freed. */
  delete(job: number): number {
    const rows = ["failed_inputs WHERE job = ?1", `inputs WHERE task IN (SELECT task ${DROPPED})`].flatMap((kept) =>
      this.#database.all<KeptInput>(`DELETE FROM ${kept} RETURNING length(bytes) AS size`, job),
    );
    return rows.reduce((sum, { size }) => sum + size, 0);
  }
}
