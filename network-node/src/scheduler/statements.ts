import { decodeJobSpec, encodeJobSpec, type Hex, type JobSpec } from "@conun/sdk";
import { hasEnded } from "@conun/sdk/internal/scheduler";
import { hexlify } from "ethers";
import type { Database } from "./database.ts";
import { rootOf } from "./result-tree.ts";
import type { JobRow } from "./table.ts";

/** The most that one statement bills: 100 thread-hours, in thread-microseconds. */
export const STATEMENT_MICROS = 100 * 3_600 * 1e6;

const STATEMENT_EVERY_MS = 3_600_000;

/** A part of a job's usage, which the market pays as one batch. */
export interface Statement {
  readonly batch: number;
  /** The root of the tree of the job's first `results` results. */
  readonly root: Hex;
  readonly results: number;
  readonly micros: number;
}

/** A job that the chain has not finished with. */
export interface UnsettledJob extends Pick<JobRow, "id" | "user" | "name" | "status" | "results" | "micros" | "peaks"> {
  /** The market job that pays for it. It is stored before it is posted. */
  readonly spec: JobSpec | undefined;
  /** The time of its last statement, or of its creation. */
  readonly since: number;
}

/** The part of the scheduler's database that records what the chain has paid. Each write is its own transaction. */
export class Statements {
  readonly #database: Database;

  constructor(database: Database) {
    this.#database = database;
  }

  unsettledIds(): number[] {
    return this.#database.all<{ job: number }>("SELECT job FROM unsettled").map(({ job }) => job);
  }

  unsettled(id: number): UnsettledJob | undefined {
    const sql = `SELECT id, user, name, status, results, micros, peaks, spec, since
      FROM unsettled JOIN jobs ON id = job WHERE job = ?`;
    const row = this.#database.get<Omit<UnsettledJob, "spec"> & { spec: Hex | null }>(sql, id);
    return row && { ...row, spec: row.spec === null ? undefined : decodeJobSpec(row.spec) };
  }

  setSpec(job: number, spec: JobSpec | undefined): void {
    this.#database.run("UPDATE unsettled SET spec = ? WHERE job = ?", spec ? encodeJobSpec(spec) : null, job);
  }

  /** The statement that has not been paid yet. If there is none and one is due, this stores it. */
  due(job: UnsettledJob, now: number): Statement | undefined {
    const sql = "SELECT batch, root, results, micros, paid_in AS paidIn FROM statements WHERE job = ? ORDER BY batch";
    const all = this.#database.all<Statement & { paidIn: Hex | null }>(sql, job.id);
    const last = all.at(-1);
    if (last?.paidIn === null) return last;
    const unbilled = all.reduce((rest, { micros }) => rest - micros, job.micros);
    if (unbilled === 0 && job.results === (last?.results ?? 0)) return undefined;
    if (!hasEnded(job) && unbilled < STATEMENT_MICROS && now - job.since < STATEMENT_EVERY_MS) return undefined;
    const root = hexlify(rootOf(job.peaks)) as Hex;
    const micros = Math.min(unbilled, STATEMENT_MICROS);
    this.#database.transaction(() => {
      const insert = "INSERT INTO statements VALUES (?, ?, ?, ?, ?, NULL)";
      this.#database.run(insert, job.id, all.length, job.results, micros, root);
      this.#database.run("UPDATE unsettled SET since = ? WHERE job = ?", Math.floor(now), job.id);
    });
    return { batch: all.length, root, results: job.results, micros };
  }

  markPaid(job: number, { batch }: Statement, marketJob: Hex): void {
    this.#database.run("UPDATE statements SET paid_in = ? WHERE job = ? AND batch = ?", marketJob, job, batch);
  }

  /** It has no effect if a larger budget has continued the job since it was read. */
  markSettled({ id, status, results }: UnsettledJob): void {
    const sql = "DELETE FROM unsettled WHERE job = (SELECT id FROM jobs WHERE id = ? AND status = ? AND results = ?)";
    this.#database.run(sql, id, status, results);
  }
}
