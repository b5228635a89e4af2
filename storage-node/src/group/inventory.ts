import type { StatementSync } from "node:sqlite";
import type { Ledger } from "../ledger.ts";
import { type Entry, idOf, markOf, readEntry, shardOf } from "./entries.ts";
import { JOINING } from "./tables.ts";

/** Rows that are read or written at a time. */
export const PAGE = 256;

/** An entry that is here. */
export interface Item {
  readonly shard: number;
  readonly id: string;
  readonly entry: Entry;
  /** Milliseconds since 1970 at which it last changed, or began to wait for copies. */
  readonly since: number;
}

/** A shard in figures. */
export interface Tally {
  readonly objects: number;
  readonly underCopied: number;
  /** Those that are yet to be offered. */
  readonly due: number;
  /** The same at two members that have the same entries. */
  readonly digest: string;
}

/** What a member has, by shards; how many copies of each entry it knows of; and which are due to be offered to others. */
export class Inventory {
  readonly #ledger: Ledger;
  readonly #now: () => number;
  readonly #tallies = new Map<number, Tally & { readonly wanted: number }>();

  /** @param now Milliseconds since 1970. */
  constructor(ledger: Ledger, now: () => number) {
    this.#ledger = ledger;
    this.#now = now;
    // The offers of an earlier process have ended with it.
    this.#sql("UPDATE inventory SET due = ?1 WHERE due > ?1").run(now());
    if (this.#sql("SELECT 1 FROM sqlite_schema WHERE name = 'pins_insert'").get() !== undefined) return;
    ledger.transaction(() => ledger.execute(JOINING));
  }

  /** Takes over a page of what has changed in the books, which is then due; false if nothing had. */
  catchUp(): boolean {
    const ids = this.#sql(`SELECT id FROM changes LIMIT ${PAGE}`).all();
    if (ids.length === 0) return false;
    this.#ledger.transaction(() => {
      for (const { id } of ids) this.#enter(String(id));
    });
    return true;
  }

  /** An entry as it is now. */
  find(id: string): Entry | undefined {
    return readEntry(this.#ledger, id);
  }

  /** Notes that an entry is here as it was offered: who offered it sees to the other copies. */
  taken(offered: Entry, copies: number): void {
    const id = idOf(offered);
    this.#ledger.transaction(() => {
      this.#enter(id);
      this.#count({ shard: shardOf(id), id, entry: offered }, copies, null);
    });
  }

  /** A page of the entries whose time has come; they are not due again for `lease` milliseconds, unless they change. */
  takeDue(lease: number): Item[] {
    const now = this.#now();
    // A time far ahead was written before the clock was set back.
    const due = (when: string) => `SELECT * FROM (SELECT shard, id, since FROM inventory WHERE ${when} LIMIT ${PAGE})`;
    const rows = this.#sql(`${due("due <= ?")} UNION ALL ${due("due > ?")} LIMIT ${PAGE}`).all(now, now + 2 * lease);
    if (rows.length === 0) return [];
    const postpone = this.#sql("UPDATE inventory SET due = ? WHERE shard = ? AND id = ?");
    this.#ledger.transaction(() => {
      for (const { shard, id } of rows) postpone.run(now + lease, Number(shard), String(id));
    });
    return this.#items(rows);
  }

  /** Whether more than so many entries wait for copies. */
  hasWaiting(count: number): boolean {
    return this.#sql("SELECT 1 FROM inventory WHERE due IS NOT NULL LIMIT 1 OFFSET ?").get(count) !== undefined;
  }

  /** The entries of a shard that are not due, page by page. */
  *pages(shard: number): Generator<Item[]> {
    const page = `SELECT shard, id, since FROM inventory WHERE shard = ? AND id > ? AND due IS NULL ORDER BY id LIMIT ${PAGE}`;
    for (let rows = this.#sql(page).all(shard, ""); rows.length > 0;) {
      yield this.#items(rows);
      rows = this.#sql(page).all(shard, String(rows.at(-1)?.id));
    }
  }

  /**
   * Notes how many copies entries have, of those that have not changed meanwhile.
   *
   * @param counts `due`: milliseconds until it is offered again; null if it need not be.
   */
  counted(counts: readonly { readonly item: Item; readonly copies: number; readonly due: number | null }[]): void {
    this.#ledger.transaction(() => {
      for (const { item, copies, due } of counts) this.#count(item, copies, due === null ? null : this.#now() + due);
    });
  }

  /** Notes that all entries of a shard have so many copies. */
  countedAll(shard: number, copies: number): void {
    const sql = "UPDATE inventory SET copies = ?1 WHERE shard = ?2 AND copies != ?1";
    if (this.#sql(sql).run(copies, shard).changes > 0) this.#tallies.delete(shard);
  }

  /** Unpins content that others keep, unless its pin has changed since they said so. */
  release({ id, entry }: Item): void {
    const own = this.find(id);
    if (own?.kind === "pin" && markOf(own) === markOf(entry)) this.#ledger.unpin(own.cid);
  }

  tally(shard: number, wanted: number): Tally {
    const known = this.#tallies.get(shard);
    if (known?.wanted === wanted) return known;
    const row = this.#sql(
      "SELECT count(*) AS objects, total(copies < ?) AS short, count(due) AS due, concat(sum(mark)) AS marks " +
        "FROM inventory WHERE shard = ?",
    ).get(wanted, shard);
    const objects = Number(row?.objects);
    const tally = {
      objects,
      underCopied: Number(row?.short),
      due: Number(row?.due),
      digest: `${objects}:${row?.marks}`,
      wanted,
    };
    this.#tallies.set(shard, tally);
    return tally;
  }

  #enter(id: string): void {
    const [shard, entry] = [shardOf(id), this.find(id)];
    this.#tallies.delete(shard);
    this.#sql("DELETE FROM changes WHERE id = ?").run(id);
    if (entry === undefined) this.#sql("DELETE FROM inventory WHERE shard = ? AND id = ?").run(shard, id);
    else {
      this.#sql(
        "INSERT INTO inventory VALUES (?1, ?2, ?3, 1, ?4, ?4) " +
          "ON CONFLICT DO UPDATE SET mark = ?3, copies = 1, since = ?4, due = ?4 WHERE mark != ?3",
      ).run(shard, id, markOf(entry), this.#now());
    }
  }

  #count({ shard, id, entry }: Omit<Item, "since">, copies: number, due: number | null): void {
    const { changes } = this.#sql(
      "UPDATE inventory SET copies = ?1, since = iif(due IS NULL AND ?2 IS NOT NULL, ?3, since), due = ?2 " +
        "WHERE shard = ?4 AND id = ?5 AND mark = ?6 AND (copies != ?1 OR due IS NOT ?2)",
    ).run(copies, due, this.#now(), shard, id, markOf(entry));
    if (changes > 0) this.#tallies.delete(shard);
  }

  #items(rows: readonly Record<string, unknown>[]): Item[] {
    return rows.flatMap(({ shard, id, since }) => {
      const entry = this.find(String(id));
      return entry === undefined ? [] : [{ shard: Number(shard), id: String(id), entry, since: Number(since) }];
    });
  }

  #sql(text: string): StatementSync {
    return this.#ledger.statement(text);
  }
}
