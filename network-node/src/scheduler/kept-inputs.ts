// The inputs that retries and spot checks need: those of finished tasks, and of the tasks that a cancelled job has dropped.
import type { Database } from "./database.ts";

export interface KeptInput {
  readonly index: number;
  /** The task's id. */
  readonly task: number;
  readonly size: number;
}

const FINISHED = "FROM results JOIN inputs USING (task) WHERE job = ?1";
const DROPPED = `FROM tasks JOIN inputs ON task = tasks.id WHERE job = ?1 AND status = 'queued' AND status != 'finished'
  AND (SELECT status FROM jobs WHERE id = ?1) = 'cancelled'`;

/** The queries for those inputs, which stay where they were. The caller makes the transaction, and counts the bytes. */
export class KeptInputs {
  readonly #database: Database;

  constructor(database: Database) {
    this.#database = database;
  }

  /** Those that a retry may need, in the order of their indexes. */
  list(job: number, from: number, limit: number): KeptInput[] {
    const sql = `SELECT "index", task, length(bytes) AS size ${FINISHED} AND may_retry AND "index" >= ?2
      UNION ALL SELECT "index", task, length(bytes) ${DROPPED} AND "index" >= ?2 ORDER BY "index" LIMIT ?3`;
    return this.#database.all(sql, job, from, limit);
  }

  /** The id of the task that has a result at this position, if its input is kept. */
  taskAt(job: number, position: number): number | undefined {
    return this.#database.get<KeptInput>(`SELECT task ${FINISHED} AND position = ?2`, job, position)?.task;
  }

  /** A task's input, unless it was deleted. */
  of(task: number): Uint8Array | undefined {
    return this.#database.get<{ bytes: Uint8Array }>("SELECT bytes FROM inputs WHERE task = ?", task)?.bytes;
  }

  /** @returns The number of bytes that were freed. */
  delete(job: number): number {
    const sql = `DELETE FROM inputs WHERE task IN (SELECT task ${FINISHED} UNION ALL SELECT task ${DROPPED})
      RETURNING length(bytes) AS size`;
    return this.#database.all<KeptInput>(sql, job).reduce((sum, { size }) => sum + size, 0);
  }
}
