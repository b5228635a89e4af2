import { join } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import type { Address, JobId } from "@conun/sdk";
import type { RunStore } from "@conun/sdk/internal";
import { DAY_MS } from "@conun/sdk/internal";
import { atomically } from "@conun/sdk/internal/database";
import { openDatabase } from "../seller/database.ts";

const MIGRATIONS = [
  `
  CREATE TABLE job (id TEXT PRIMARY KEY, block INTEGER NOT NULL, budget TEXT NOT NULL, ends INTEGER NOT NULL, due INTEGER NOT NULL) STRICT;
  CREATE TABLE settled (jobs INTEGER NOT NULL, spent TEXT NOT NULL) STRICT;
  INSERT INTO settled VALUES (0, '0');
  CREATE TABLE answer (sale TEXT PRIMARY KEY, key TEXT, at INTEGER NOT NULL, bytes INTEGER NOT NULL, body TEXT NOT NULL) STRICT;
  CREATE INDEX answer_by_key ON answer (key);
  CREATE INDEX answer_by_age ON answer (at, bytes);
  `,
  // A job that was postponed had its results.
  `
  ALTER TABLE job ADD COLUMN checked INTEGER NOT NULL DEFAULT 0;
  UPDATE job SET checked = due > 0;
  CREATE TABLE dishonest (owner TEXT PRIMARY KEY) STRICT;
  `,
];

const ANSWERS_KEPT = { ms: DAY_MS, bytes: 2 ** 30 } as const;

/** A job that may stand on the chain, and is not settled. */
export interface OpenJob {
  readonly id: JobId;
  /** One before its posting. */
  readonly block: number;
  readonly budget: bigint;
  /** Milliseconds since 1970 after which it cannot be posted any more. */
  readonly ends: number;
  /** Whether its results are checked and its disputes are over, so that it only has to be settled. */
  readonly isChecked: boolean;
}

/** What a gateway must not forget beside its payments: jobs to settle, dishonest workers, and answers that were paid for. */
export class Records {
  readonly #database: DatabaseSync;

  constructor(folder: string) {
    this.#database = openDatabase(join(folder, "gateway.sqlite"), MIGRATIONS);
  }

  close(): void {
    this.#database.close();
  }

  /** One record for all jobs: a worker that was dishonest in one is trusted in no other. */
  readonly runs: RunStore = {
    read: async () => {
      const rows = this.#database.prepare("SELECT owner FROM dishonest").all();
      return { dishonest: rows.map(({ owner }) => owner as Address) };
    },
    update: async (_, change) => {
      const insert = this.#database.prepare("INSERT OR IGNORE INTO dishonest VALUES (?)");
      for (const owner of change({}).dishonest ?? []) insert.run(owner);
    },
  };

  addJob({ id, block, budget, ends }: Omit<OpenJob, "isChecked">): void {
    this.#database.prepare("INSERT INTO job VALUES (?, ?, ?, ?, 0, 0)").run(id, block, String(budget), ends);
  }

  markChecked(id: JobId): void {
    this.#database.prepare("UPDATE job SET checked = 1 WHERE id = ?").run(id);
  }

  /** Leaves a job alone for so many seconds. */
  postpone(id: JobId, seconds: number): void {
    this.#database.prepare("UPDATE job SET due = ? WHERE id = ?").run(Date.now() + Math.ceil(seconds * 1000), id);
  }

  jobs(dueBy = Number.MAX_SAFE_INTEGER): OpenJob[] {
    const rows = this.#database.prepare("SELECT * FROM job WHERE due <= ? ORDER BY due").all(dueBy);
    return rows.map(
      ({ checked, ...row }) => ({ ...row, budget: BigInt(row.budget as string), isChecked: checked === 1 }) as OpenJob,
    );
  }

  /** @param spent Undefined for one that was never posted. */
  endJob(id: JobId, spent?: bigint): void {
    atomically(this.#database, () => {
      this.#database.prepare("DELETE FROM job WHERE id = ?").run(id);
      if (spent === undefined) return;
      this.#database.prepare("UPDATE settled SET jobs = jobs + 1, spent = ?").run(String(this.settled().spent + spent));
    });
  }

  settled(): { readonly jobs: number; readonly spent: bigint } {
    const row = this.#database.prepare("SELECT * FROM settled").get();
    return { jobs: Number(row?.jobs), spent: BigInt(String(row?.spent)) };
  }

  /** Keeps an answer before its payment is taken; it counts once the seller has that sale. */
  addAnswer(sale: string, key: string | undefined, body: string): void {
    this.#database
      .prepare("INSERT OR REPLACE INTO answer VALUES (?, ?, ?, ?, ?)")
      .run(sale, key ?? null, Date.now(), Buffer.byteLength(body), body);
  }

  saleOf(key: string): string | undefined {
    const row = this.#database.prepare("SELECT sale FROM answer WHERE key = ? ORDER BY at DESC").get(key);
    return row?.sale as string | undefined;
  }

  bytesOf(sale: string): number | undefined {
    return this.#database.prepare("SELECT bytes FROM answer WHERE sale = ?").get(sale)?.bytes as number | undefined;
  }

  answerOf(sale: string): string | undefined {
    return this.#database.prepare("SELECT body FROM answer WHERE sale = ?").get(sale)?.body as string | undefined;
  }

  /** Forgets answers that are old, and the oldest of too many. */
  prune(): void {
    this.#database
      .prepare(
        `DELETE FROM answer WHERE rowid IN (
           SELECT id FROM (SELECT rowid AS id, at, sum(bytes) OVER (ORDER BY at DESC) AS newer FROM answer)
           WHERE at < ? OR newer > ?)`,
      )
      .run(Date.now() - ANSWERS_KEPT.ms, ANSWERS_KEPT.bytes);
  }
}
