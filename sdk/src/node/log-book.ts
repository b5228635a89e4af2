import type { DatabaseSync, StatementSync } from "node:sqlite";
import type { LogChunk } from "../logs/chunk.ts";
import { LOG_MESSAGE, type LogPage, type LogQuery, type StoredLogChunk } from "../logs/http.ts";

const KIB = 1024;
const MIB = 1024 * KIB;

/** Sizes count a chunk's base64 text and `ROW_BYTES`. */
export interface LogLimits {
  /** Of a run's start and of its end. What lies between is dropped. */
  readonly headBytes: number;
  readonly tailBytes: number;
  /** Of one operator in one job: for text, and as much again for the ends of runs. */
  readonly jobBytes: number;
  readonly totalBytes: number;
  readonly seconds: number;
}

export const LOG_LIMITS: LogLimits = {
  headBytes: 256 * KIB,
  tailBytes: 768 * KIB,
  jobBytes: 32 * MIB,
  totalBytes: 1024 * MIB,
  seconds: 14 * 86_400,
};

/** More than a chunk's other fields take, in the database and in an answer. */
const ROW_BYTES = 200;
const EXPIRY_MS = 3_600_000;

const SCHEMA = [
  `CREATE TABLE jobs (id INTEGER PRIMARY KEY, hash TEXT NOT NULL UNIQUE, written INTEGER NOT NULL);
  CREATE TABLE writers (
    id INTEGER PRIMARY KEY, job INTEGER NOT NULL REFERENCES jobs ON DELETE CASCADE, operator TEXT NOT NULL,
    text_bytes INTEGER NOT NULL DEFAULT 0, end_bytes INTEGER NOT NULL DEFAULT 0, UNIQUE (job, operator));
  CREATE TABLE chunks (
    id INTEGER PRIMARY KEY AUTOINCREMENT, job INTEGER NOT NULL, writer INTEGER NOT NULL REFERENCES writers ON DELETE CASCADE,
    task INTEGER NOT NULL, run TEXT NOT NULL, number INTEGER NOT NULL, is_end INTEGER NOT NULL,
    position INTEGER NOT NULL, size INTEGER NOT NULL, data TEXT NOT NULL);
  CREATE INDEX chunks_of_job ON chunks (job);
  CREATE INDEX chunks_of_writer ON chunks (writer, is_end);
  CREATE INDEX chunks_of_run ON chunks (writer, task, run, position);
  CREATE TABLE total (bytes INTEGER NOT NULL);
  INSERT INTO total VALUES (0);
  ${counting("INSERT", "new", "+")}
  ${counting("DELETE", "old", "-")}`,
];

function counting(event: string, row: string, sign: string): string {
  return `CREATE TRIGGER count_${row} AFTER ${event} ON chunks BEGIN
    UPDATE writers SET text_bytes = text_bytes ${sign} ${row}.size * (1 - ${row}.is_end),
      end_bytes = end_bytes ${sign} ${row}.size * ${row}.is_end WHERE id = ${row}.writer;
    UPDATE total SET bytes = bytes ${sign} ${row}.size;
  END;`;
}

type Row = Omit<StoredLogChunk, "isEnd"> & Readonly<Record<"id" | "isEnd" | "size", number>>;

/** Tasks' logs. They have their own database, opened on first use, so that its loss or damage affects nothing else. */
export class LogBook {
  readonly #open: (migrations: readonly string[]) => DatabaseSync;
  readonly #limits: LogLimits;
  readonly #now: () => number;
  readonly #statements = new Map<string, StatementSync>();
  #database: DatabaseSync | undefined;
  #expiredAt = Number.NEGATIVE_INFINITY;
  #isClosed = false;

  /** @param now Unix milliseconds. */
  constructor(open: (migrations: readonly string[]) => DatabaseSync, limits: LogLimits, now: () => number) {
    this.#open = open;
    this.#limits = limits;
    this.#now = now;
  }

  hasWriter(jobId: string, operator: string): boolean {
    const query = "SELECT 1 FROM writers JOIN jobs ON jobs.id = job WHERE hash = ? AND operator = ?";
    return this.#sql(query).get(jobId, operator) !== undefined;
  }

  add(jobId: string, operator: string, chunks: readonly LogChunk[]): void {
    this.#expire();
    this.#sql("BEGIN").run();
    try {
      const job = this.#number(
        "INSERT INTO jobs (hash, written) VALUES (?, ?) ON CONFLICT DO UPDATE SET written = excluded.written RETURNING id",
        jobId,
        this.#now(),
      );
      const writer = this.#number(
        "INSERT INTO writers (job, operator) VALUES (?, ?) ON CONFLICT DO UPDATE SET operator = operator RETURNING id",
        job,
        operator,
      );
      for (const chunk of chunks) this.#append(job, writer, chunk);
      this.#limitWriter(writer);
      this.#limitTotal();
      this.#sql("COMMIT").run();
    } finally {
      if (this.#database?.isTransaction) this.#sql("ROLLBACK").run();
    }
  }

  page(jobId: string, { after, task, onlyEnds }: LogQuery): LogPage {
    this.#expire();
    const rows = this.#sql(
      `SELECT chunks.id, operator, task, run, number AS "index", is_end AS isEnd, size, data
      FROM chunks INDEXED BY chunks_of_job JOIN writers ON writers.id = writer
      WHERE chunks.job = (SELECT id FROM jobs WHERE hash = ?) AND chunks.id > ? AND task = coalesce(?, task) AND is_end >= ?
      ORDER BY chunks.id`,
    ).iterate(jobId, after, task ?? null, Number(onlyEnds)) as Iterable<unknown> as Iterable<Row>;
    const chunks: StoredLogChunk[] = [];
    let bytes = ROW_BYTES;
    for (const { id, size, isEnd, ...chunk } of rows) {
      bytes += size;
      if (bytes > LOG_MESSAGE.bytes) return { chunks, cursor: id - 1, hasMore: true };
      chunks.push({ ...chunk, isEnd: isEnd === 1 });
    }
    return { chunks, cursor: this.#number("SELECT coalesce(max(id), 0) FROM chunks"), hasMore: false };
  }

  close(): void {
    this.#isClosed = true;
    this.#database?.close();
  }

  #append(job: number, writer: number, { task, run, index, isEnd, data }: LogChunk): void {
    const ofRun = "FROM chunks WHERE writer = ? AND task = ? AND run = ?";
    const last = this.#sql(`SELECT number, position + size AS next ${ofRun} ORDER BY position DESC LIMIT 1`).get(
      writer,
      task,
      run,
    );
    // An upload may be repeated.
    if (last !== undefined && index <= Number(last.number)) return;
    const position = Number(last?.next ?? 0);
    const size = ROW_BYTES + data.length;
    const values = [job, writer, task, run, index, Number(isEnd), position, size, data];
    this.#sql("INSERT INTO chunks VALUES (NULL, ?, ?, ?, ?, ?, ?, ?, ?, ?)").run(...values);
    const { headBytes, tailBytes } = this.#limits;
    const tailStart = position + size - tailBytes;
    this.#sql(`DELETE ${ofRun} AND position >= ? AND position < ?`).run(writer, task, run, headBytes, tailStart);
  }

  #limitWriter(writer: number): void {
    const oldest = "SELECT min(id) FROM chunks WHERE writer = ? AND is_end = ?";
    for (const [isEnd, column] of ["text_bytes", "end_bytes"].entries()) {
      while (this.#number(`SELECT ${column} FROM writers WHERE id = ?`, writer) > this.#limits.jobBytes) {
        this.#sql(`DELETE FROM chunks WHERE id = (${oldest})`).run(writer, isEnd);
      }
    }
  }

  /** The operator with the most logs loses its oldest job's, so nobody can displace one who stores less. */
  #limitTotal(): void {
    while (this.#number("SELECT bytes FROM total") > this.#limits.totalBytes) {
      this.#sql(
        `DELETE FROM writers WHERE id = (
          SELECT writers.id FROM writers JOIN jobs ON jobs.id = job WHERE operator = (
            SELECT operator FROM writers GROUP BY operator ORDER BY sum(text_bytes + end_bytes) DESC LIMIT 1)
          ORDER BY written, writers.id LIMIT 1)`,
      ).run();
    }
  }

  #expire(): void {
    const now = this.#now();
    if (Math.abs(now - this.#expiredAt) < EXPIRY_MS) return;
    this.#sql("DELETE FROM jobs WHERE written < ?").run(now - 1000 * this.#limits.seconds);
    this.#expiredAt = now;
  }

  /** The first column of a query's only row. */
  #number(query: string, ...values: (string | number)[]): number {
    return Number(Object.values(this.#sql(query).get(...values) ?? {})[0]);
  }

  #sql(query: string): StatementSync {
    if (this.#isClosed) throw new Error("The log book is closed.");
    this.#database ??= this.#open(SCHEMA);
    const statement = this.#statements.get(query) ?? this.#database.prepare(query);
    this.#statements.set(query, statement);
    return statement;
  }
}
