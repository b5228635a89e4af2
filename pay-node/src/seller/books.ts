import type { DatabaseSync } from "node:sqlite";
import type { Address } from "@conun/sdk";
import { atomically } from "@conun/sdk/internal/database";
import { openDatabase } from "./database.ts";
import type { Scheme, Sold } from "./types.ts";

/** Amounts are texts of digits: they outgrow SQLite's integers. */
const MIGRATIONS = [
  `
  CREATE TABLE sale (
    id TEXT PRIMARY KEY, at INTEGER NOT NULL, subject TEXT NOT NULL, scheme TEXT NOT NULL, token TEXT NOT NULL,
    payer TEXT NOT NULL, amount TEXT NOT NULL, response TEXT
  ) STRICT;
  CREATE TABLE hold (
    id TEXT PRIMARY KEY, scheme TEXT NOT NULL, token TEXT NOT NULL, payer TEXT NOT NULL, amount TEXT NOT NULL, due TEXT
  ) STRICT;
  CREATE TABLE channel (id TEXT PRIMARY KEY, record TEXT NOT NULL) STRICT;
  CREATE TABLE total (name TEXT PRIMARY KEY, count INTEGER NOT NULL, amount TEXT NOT NULL) STRICT;
  CREATE TABLE tx (id TEXT PRIMARY KEY, ref TEXT, status TEXT NOT NULL, nonce INTEGER NOT NULL, record TEXT NOT NULL) STRICT;
  CREATE INDEX tx_by_ref ON tx (ref);
  CREATE INDEX tx_by_status ON tx (status, nonce);
  `,
];

/** A payment that a transaction of its own brings in, from before that is sent until nothing of it is owed. */
export interface Hold {
  readonly id: string;
  readonly scheme: Scheme;
  readonly token: Address;
  readonly payer: Address;
  readonly amount: bigint;
  /** What the seller keeps; undefined as long as nothing was sold. */
  readonly due?: bigint | undefined;
}

type Row = Record<string, string>;

/** What a seller must not forget. */
export class Books {
  readonly database: DatabaseSync;

  constructor(path: string) {
    this.database = openDatabase(path, MIGRATIONS);
  }

  addSale({ id, at, subject, scheme, token, payer, amount }: Omit<Sold, "headers">): void {
    atomically(this.database, () => {
      this.database
        .prepare("INSERT INTO sale VALUES (?, ?, ?, ?, ?, ?, ?, NULL)")
        .run(id, at, subject, scheme, token, payer, String(amount));
      this.addTo(token, amount);
    });
  }

  /** Keeps the headers that told the payer of a sale. */
  addResponse(id: string, headers: Sold["headers"]): void {
    this.database.prepare("UPDATE sale SET response = ? WHERE id = ?").run(JSON.stringify(headers), id);
  }

  sale(id: string): Sold | undefined {
    const row = this.database.prepare("SELECT * FROM sale WHERE id = ?").get(id);
    if (row === undefined) return undefined;
    const { response, amount, ...rest } = row as Row;
    return { ...rest, amount: BigInt(amount as string), headers: JSON.parse(response ?? "{}") } as Sold;
  }

  /**
   * Deletes up to a thousand sales that are `ms` older than the newest; the totals keep them. The newest and not the clock
   * counts, so that a seller which was off for long still knows what it sold last. @returns Whether it found any.
   */
  dropOldSales(ms: number): boolean {
    const { changes } = this.database
      .prepare(
        `DELETE FROM sale WHERE rowid IN (SELECT rowid FROM sale ORDER BY rowid LIMIT 1000)
           AND at < (SELECT at FROM sale ORDER BY rowid DESC LIMIT 1) - ?`,
      )
      .run(ms);
    return changes > 0;
  }

  putHold({ id, scheme, token, payer, amount, due }: Hold): void {
    this.database
      .prepare("INSERT OR REPLACE INTO hold VALUES (?, ?, ?, ?, ?, ?)")
      .run(id, scheme, token, payer, String(amount), due?.toString() ?? null);
  }

  dropHold(id: string): void {
    this.database.prepare("DELETE FROM hold WHERE id = ?").run(id);
  }

  holds(): Hold[] {
    return (this.database.prepare("SELECT * FROM hold").all() as Row[]).map(
      ({ amount, due, ...rest }) =>
        ({ ...rest, amount: BigInt(amount as string), due: due ? BigInt(due) : undefined }) as Hold,
    );
  }

  /** @param name A token's address for what was taken in it, or `gas`. */
  addTo(name: string, more: bigint): void {
    const { count, amount } = this.total(name);
    this.database.prepare("INSERT OR REPLACE INTO total VALUES (?, ?, ?)").run(name, count + 1, String(amount + more));
  }

  total(name: string): { readonly count: number; readonly amount: bigint } {
    const row = this.database.prepare("SELECT count, amount FROM total WHERE name = ?").get(name);
    return { count: Number(row?.count ?? 0), amount: BigInt(String(row?.amount ?? 0)) };
  }
}
