import { randomBytes } from "node:crypto";
import type { DatabaseSync, SQLInputValue } from "node:sqlite";
import type { Address, Hex } from "@conun/sdk";
import { atomically } from "@conun/sdk/internal/database";
import { openDatabase } from "../seller/database.ts";
import type { Scheme } from "../seller/types.ts";
import type { Kind } from "./catalogue.ts";

const MIGRATIONS = [
  `
  CREATE TABLE purchase (
    number INTEGER PRIMARY KEY AUTOINCREMENT, pass TEXT NOT NULL UNIQUE, at INTEGER NOT NULL, item TEXT NOT NULL,
    kind TEXT NOT NULL, title TEXT NOT NULL, note TEXT NOT NULL, amount TEXT NOT NULL, state TEXT NOT NULL,
    takes INTEGER NOT NULL, way TEXT, payer TEXT, payment TEXT, claim TEXT UNIQUE, link TEXT, visitor TEXT,
    until INTEGER, escrow TEXT, seat INTEGER, door TEXT, refund TEXT, UNIQUE (item, seat)
  ) STRICT;
  CREATE INDEX purchase_by_item ON purchase (item, takes);
  CREATE INDEX purchase_by_state ON purchase (state);
  CREATE TABLE setting (name TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT;
  `,
  `
  ALTER TABLE purchase ADD COLUMN idempotency TEXT;
  CREATE INDEX purchase_by_idempotency ON purchase (idempotency) WHERE idempotency IS NOT NULL;
  `,
];

/** A browser's is `waiting` until it is paid or has `lapsed`. Other states in -ing are written before money moves. */
export type State =
  | "waiting"
  | "lapsed"
  | "paying"
  | "paid"
  | "held"
  | "capturing"
  | "captured"
  | "voiding"
  | "voided"
  | "refunding"
  | "refunded";

/** What a merchant sees of a purchase. */
export interface ShopOrder {
  readonly number: number;
  /** Milliseconds since 1970. */
  readonly at: number;
  readonly item: string;
  readonly kind: Kind;
  readonly title: string;
  /** What the buyer wrote, such as where to send it: a stranger's text. */
  readonly note: string;
  /** In the token's smallest units. */
  readonly amount: bigint;
  readonly state: State;
  readonly way?: Scheme | "purse" | undefined;
  readonly payer?: Address | undefined;
  /** Unix seconds until which it can be paid while it waits, and captured while it is held. */
  readonly until?: number | undefined;
  readonly seat?: number | undefined;
  readonly door?: string | undefined;
  readonly refund?: bigint | undefined;
}

export interface Purchase extends ShopOrder {
  /** The secret in its link. */
  readonly pass: string;
  /** Whether it takes a seat or a piece of the stock. */
  readonly takes: 0 | 1;
  /** The id of the seller's or the till's sale. */
  readonly payment?: string | undefined;
  /** Knows its payment when that comes: the id of the till's order, or the hash of x402's header. */
  readonly claim?: string | undefined;
  /** Stands for the `Idempotency-Key` of the request that paid it. */
  readonly idempotency?: string | undefined;
  /** To the app that pays it. */
  readonly link?: string | undefined;
  /** The address that asked for it, as long as it waits. */
  readonly visitor?: string | undefined;
  /** The call that put its money into the escrow. */
  readonly escrow?: Hex | undefined;
}

export function orderOf(purchase: Purchase): ShopOrder {
  const { number, at, item, kind, title, note, amount, state, way, payer, until, seat, door, refund } = purchase;
  return { number, at, item, kind, title, note, amount, state, way, payer, until, seat, door, refund };
}

const stored = (value: unknown) => (typeof value === "bigint" ? String(value) : (value ?? null)) as SQLInputValue;

/** What a shop must not forget. */
export class Purchases implements Disposable {
  readonly #database: DatabaseSync;

  constructor(path: string) {
    this.#database = openDatabase(path, MIGRATIONS);
  }

  add(given: Omit<Purchase, "number" | "pass" | "at">): Purchase {
    const fields = { ...given, pass: randomBytes(16).toString("base64url"), at: Date.now() };
    const names = Object.keys(fields);
    const { lastInsertRowid } = this.#database
      .prepare(`INSERT INTO purchase (${names}) VALUES (${names.map(() => "?")})`)
      .run(...Object.values(fields).map(stored));
    return { ...fields, number: Number(lastInsertRowid) };
  }

  change(purchase: Purchase, changes: Partial<Purchase>): Purchase {
    this.#database
      .prepare(`UPDATE purchase SET ${Object.keys(changes).map((name) => `${name} = ?`)} WHERE number = ?`)
      .run(...Object.values(changes).map(stored), purchase.number);
    return { ...purchase, ...changes };
  }

  drop({ number }: Purchase): void {
    this.#database.prepare("DELETE FROM purchase WHERE number = ?").run(number);
  }

  /** Deletes unpaid orders that expired before a time in Unix seconds, and all but the newest `kept`. */
  dropLapsed(before: number, kept: number): void {
    this.#database
      .prepare(
        `DELETE FROM purchase WHERE state = 'lapsed' AND (until < ? OR number <=
           (SELECT number FROM purchase WHERE state = 'lapsed' ORDER BY number DESC LIMIT 1 OFFSET ?))`,
      )
      .run(before, kept);
  }

  /** Those that wait for a payment, although they expired before a time in Unix seconds. */
  overdue(before: number): Purchase[] {
    return this.#where("state = 'waiting' AND coalesce(until, 0) < ?", before);
  }

  by(key: "number" | "pass" | "claim" | "idempotency", value: string | number): Purchase | undefined {
    return this.#where(`${key} = ?`, value)[0];
  }

  in(...states: State[]): Purchase[] {
    return this.#where(`state IN (${states.map(() => "?")})`, ...states);
  }

  /** Those that somebody has paid. */
  orders(): Purchase[] {
    return this.#where("state NOT IN ('waiting', 'lapsed', 'paying')");
  }

  /** Those that wait for the merchant, or for a transaction. */
  open(): Purchase[] {
    return this.#where("state IN ('held', 'capturing', 'voiding', 'refunding') OR (state = 'paid' AND kind = 'goods')");
  }

  /** Seats or pieces that are sold, or kept for somebody. */
  taken(item: string): number {
    return this.#number("SELECT count(*) FROM purchase WHERE item = ? AND takes = 1", item);
  }

  /** Those of them that are not paid yet. */
  unpaid(item: string): number {
    return this.#number("SELECT count(*) FROM purchase WHERE +item = ? AND state IN ('waiting', 'paying')", item);
  }

  /** Purchases that wait: one visitor's, or all. */
  waiting(visitor?: string): number {
    const sql = "SELECT count(*) FROM purchase WHERE state = 'waiting' AND visitor = coalesce(?, visitor)";
    return this.#number(sql, visitor ?? null);
  }

  isEmpty(): boolean {
    return this.#number("SELECT EXISTS (SELECT 1 FROM purchase WHERE state != 'lapsed')") === 0;
  }

  lastSeat(item: string): number {
    return this.#number("SELECT max(seat) FROM purchase WHERE item = ?", item);
  }

  /** A setting, which begins as `first`. */
  setting(name: string, first: string): string {
    this.#database.prepare("INSERT OR IGNORE INTO setting VALUES (?, ?)").run(name, first);
    return this.#database.prepare("SELECT value FROM setting WHERE name = ?").get(name)?.value as string;
  }

  set(name: string, value: string): void {
    this.#database.prepare("INSERT OR REPLACE INTO setting VALUES (?, ?)").run(name, value);
  }

  atomically(write: () => void): void {
    atomically(this.#database, write);
  }

  [Symbol.dispose](): void {
    this.#database.close();
  }

  #number(sql: string, ...values: SQLInputValue[]): number {
    return Number(Object.values(this.#database.prepare(sql).get(...values) ?? {})[0] ?? 0);
  }

  #where(which: string, ...values: SQLInputValue[]): Purchase[] {
    const rows = this.#database.prepare(`SELECT * FROM purchase WHERE ${which} ORDER BY number`).all(...values);
    return rows.map((row) => {
      const fields = Object.entries(row).filter(([, value]) => value !== null);
      const isAmount = (name: string) => name === "amount" || name === "refund";
      return Object.fromEntries(fields.map(([name, value]) => [name, isAmount(name) ? BigInt(`${value}`) : value]));
    }) as unknown as Purchase[];
  }
}
