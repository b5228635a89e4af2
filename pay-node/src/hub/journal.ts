import { join } from "node:path";
import type { DatabaseSync, SQLInputValue, StatementSync } from "node:sqlite";
import type { Hex } from "@conun/sdk";
import { payNodeError } from "../errors.ts";
import { openDatabase } from "../seller/database.ts";
import type { PurseRow, TillRow } from "./rows.ts";

/** Amounts are decimal texts; `terms` are JSON. */
const MIGRATIONS = [
  `CREATE TABLE note (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
   CREATE TABLE purse (id TEXT PRIMARY KEY, terms TEXT NOT NULL, publicKey TEXT NOT NULL, charged TEXT NOT NULL,
     ceiling TEXT NOT NULL, signature TEXT NOT NULL, closed INTEGER NOT NULL);
   CREATE TABLE till (id TEXT PRIMARY KEY, terms TEXT NOT NULL, publicKey TEXT NOT NULL, openedAt INTEGER NOT NULL,
     payments INTEGER NOT NULL, total TEXT, payment TEXT, signature TEXT, stopped INTEGER NOT NULL, consent TEXT);
   CREATE TABLE payment (id TEXT NOT NULL UNIQUE, purse TEXT NOT NULL, till TEXT NOT NULL, number INTEGER NOT NULL,
     single TEXT UNIQUE, "order" TEXT NOT NULL, guarantee TEXT NOT NULL, at INTEGER NOT NULL, UNIQUE (till, number));
   CREATE TABLE cancelled (purse TEXT NOT NULL, id TEXT NOT NULL, PRIMARY KEY (purse, id)) WITHOUT ROWID;`,
];

export interface PaymentRow {
  readonly id: Hex;
  readonly purse: Hex;
  readonly till: Hex;
  /** Among its till's, from 1. */
  readonly number: number;
  /** Its order's id, unless that is a standing one. */
  readonly single: Hex | null;
  /** Codes. */
  readonly order: string;
  readonly guarantee: string;
  readonly at: number;
}

type Note = "identity" | "windingDown" | "settledAt" | "settlements" | `${"synced" | "pruned"} ${Hex}`;
/** A row of a table, by its columns. */
type Stored<Texts extends string, Numbers extends string> = Record<Texts, Hex> & Record<Numbers, number>;

/**
 * All that a hub has promised. Purses and tills are in memory, so a payment is one step that nothing comes between. What is
 * written in one turn of the event loop goes to the disk together: whoever tells of it awaits `durable` first.
 */
export class Journal {
  readonly purses = new Map<Hex, PurseRow>();
  readonly tills = new Map<Hex, TillRow>();
  /** Resolves if a write fails. Memory is then ahead of the disk, so nothing is durable any more. */
  readonly broken: Promise<Error>;
  readonly #database: DatabaseSync;
  readonly #statements = new Map<string, StatementSync>();
  readonly #breaking = Promise.withResolvers<Error>();
  #committing: Promise<void> | undefined;
  #failure: Error | undefined;

  /** @param identity Whose it is. @throws PayNodeError `HUB_JOURNAL_UNUSABLE`. */
  constructor(folder: string, identity: string) {
    const path = join(folder, "hub.sqlite");
    this.#database = openDatabase(path, MIGRATIONS, { code: "HUB_JOURNAL_UNUSABLE", rival: "another hub" });
    this.broken = this.#breaking.promise;
    const known = this.note("identity");
    if (known !== undefined && known !== identity) {
      this.#database.close();
      throw payNodeError("HUB_JOURNAL_UNUSABLE", `${path} is that of ${known}, not of ${identity}.`);
    }
    if (known === undefined) this.putNote("identity", identity);
    this.#load();
  }

  note(name: Note): string | undefined {
    return this.#prepared("SELECT value FROM note WHERE name = ?").get(name)?.value as string | undefined;
  }

  putNote(name: Note, value: string | number): void {
    this.#write("INSERT OR REPLACE INTO note VALUES (?, ?)", name, String(value));
  }

  putPurse(purse: PurseRow): void {
    const { id, channel, publicKey, charged, ceiling, signature, closed } = purse;
    this.purses.set(id, purse);
    this.#write(
      `INSERT INTO purse VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)
       ON CONFLICT DO UPDATE SET charged = ?4, ceiling = ?5, signature = ?6, closed = ?7`,
      ...[id, JSON.stringify(channel), publicKey, `${charged}`, `${ceiling}`, signature, Number(closed)],
    );
  }

  putTill(till: TillRow): void {
    const { id, line, publicKey, openedAt, payments, best, stopped, consent } = till;
    this.tills.set(id, till);
    this.#write(
      `INSERT INTO till VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)
       ON CONFLICT DO UPDATE SET payments = ?5, total = ?6, payment = ?7, signature = ?8, stopped = ?9, consent = ?10`,
      ...[id, JSON.stringify(line), publicKey, openedAt, payments],
      ...(best === undefined ? [null, null, null] : [`${best.total}`, best.payment, best.signature]),
      ...[Number(stopped), consent ?? null],
    );
  }

  addPayment({ id, purse, till, number, single, order, guarantee, at }: PaymentRow): void {
    this.#write(
      "INSERT INTO payment VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
      id,
      purse,
      till,
      number,
      single,
      order,
      guarantee,
      at,
    );
  }

  payment(id: Hex): PaymentRow | undefined {
    return this.#prepared("SELECT * FROM payment WHERE id = ?").get(id) as PaymentRow | undefined;
  }

  isPaid(order: Hex): boolean {
    return this.#prepared("SELECT 1 FROM payment WHERE single = ?").get(order) !== undefined;
  }

  paymentsOf(till: Hex, after: number, limit: number): Pick<PaymentRow, "order" | "guarantee" | "at">[] {
    const sql = 'SELECT "order", guarantee, at FROM payment WHERE till = ? AND number > ? ORDER BY number LIMIT ?';
    return this.#prepared(sql).all(till, after, limit) as ReturnType<Journal["paymentsOf"]>;
  }

  /** In the order in which they were made. */
  oldestPayments(afterRowid: number, limit: number): (PaymentRow & { readonly rowid: number })[] {
    const rows = this.#prepared("SELECT rowid, * FROM payment WHERE rowid > ? ORDER BY rowid LIMIT ?");
    return rows.all(afterRowid, limit) as unknown as ReturnType<Journal["oldestPayments"]>;
  }

  dropPayment(id: Hex): void {
    this.#write("DELETE FROM payment WHERE id = ?", id);
  }

  cancellationsOf(purse: Hex): number {
    return this.#prepared("SELECT count(*) AS count FROM cancelled WHERE purse = ?").get(purse)?.count as number;
  }

  channelsWithCancellations(): Hex[] {
    return this.#prepared("SELECT DISTINCT purse FROM cancelled")
      .all()
      .map(({ purse }) => purse as Hex);
  }

  dropCancellations(purse: Hex): void {
    this.#write("DELETE FROM cancelled WHERE purse = ?", purse);
  }

  cancel(purse: Hex, id: Hex): void {
    this.#write("INSERT OR IGNORE INTO cancelled VALUES (?, ?)", purse, id);
  }

  isCancelled(purse: Hex, id: Hex): boolean {
    return this.#prepared("SELECT 1 FROM cancelled WHERE purse = ? AND id = ?").get(purse, id) !== undefined;
  }

  /** Resolves when all that was written until now is on the disk. */
  async durable(): Promise<void> {
    await this.#committing;
    if (this.#failure !== undefined) throw this.#failure;
  }

  async close(): Promise<void> {
    while (this.#committing !== undefined) await this.#committing;
    this.#database.close();
  }

  #prepared(sql: string): StatementSync {
    const statement = this.#statements.get(sql) ?? this.#database.prepare(sql);
    this.#statements.set(sql, statement);
    return statement;
  }

  #write(sql: string, ...values: SQLInputValue[]): void {
    this.#attempt(() => {
      if (this.#committing === undefined) {
        this.#database.exec("BEGIN");
        this.#committing = new Promise((resolve) => setImmediate(() => resolve(this.#commit())));
      }
      this.#prepared(sql).run(...values);
    });
    if (this.#failure !== undefined) throw this.#failure;
  }

  #commit(): void {
    this.#committing = undefined;
    this.#attempt(() => this.#database.exec("COMMIT"));
  }

  #attempt(write: () => void): void {
    try {
      if (this.#failure === undefined) write();
    } catch (cause) {
      this.#failure = payNodeError("HUB_JOURNAL_UNUSABLE", "The hub's journal cannot be written.", { cause });
      this.#breaking.resolve(this.#failure);
    }
  }

  #load(): void {
    type Common = "id" | "terms" | "publicKey" | "signature";
    const all = <T>(table: string) => this.#database.prepare(`SELECT * FROM ${table}`).all() as T[];
    for (const row of all<Stored<Common | "charged" | "ceiling", "closed">>("purse")) {
      const { id, publicKey, signature } = row;
      const totals = { charged: BigInt(row.charged), ceiling: BigInt(row.ceiling), signature };
      this.purses.set(id, { id, publicKey, channel: JSON.parse(row.terms), ...totals, closed: row.closed === 1 });
    }
    for (const row of all<Stored<Common | "total" | "payment" | "consent", "openedAt" | "payments" | "stopped">>(
      "till",
    )) {
      const { id, publicKey, openedAt, payments, payment, signature } = row;
      const best = payments === 0 ? undefined : { total: BigInt(row.total), payment, signature };
      const ending = { stopped: row.stopped === 1, consent: row.consent ?? undefined };
      this.tills.set(id, { id, publicKey, line: JSON.parse(row.terms), openedAt, payments, best, ...ending });
    }
  }
}
