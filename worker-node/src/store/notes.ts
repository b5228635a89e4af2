import type { DatabaseSync } from "node:sqlite";
import { relaxed } from "./database.ts";
import { query } from "./queries.ts";

/** Small JSON values by name: where to go on reading the chain, and what `status` and `why` show. */
export class Notes {
  readonly #database: DatabaseSync;

  constructor(database: DatabaseSync) {
    this.#database = database;
  }

  set(key: string, value: unknown, now = Date.now()): void {
    const statement = this.#database.prepare(
      `INSERT INTO note (key, value, updated_at) VALUES (?, ?, ?)
       ON CONFLICT (key) DO UPDATE SET value = excluded.value, updated_at = excluded.updated_at`,
    );
    relaxed(this.#database, () => statement.run(key, JSON.stringify(value), now));
  }

  delete(key: string): void {
    this.#database.prepare("DELETE FROM note WHERE key = ?").run(key);
  }

  /** A crash may bring them back. */
  deleteAll(keys: readonly string[]): void {
    relaxed(this.#database, () => {
      for (const key of keys) this.delete(key);
    });
  }

  keysWithPrefix(prefix: string): string[] {
    const rows = query(this.#database, "SELECT key FROM note WHERE instr(key, ?) = 1").all(prefix);
    return rows.map(({ key }) => key as string);
  }

  /** The value and when it was set (Unix milliseconds); undefined if it never was. */
  get<T>(key: string): { readonly value: T; readonly updatedAt: number } | undefined {
    const row = query(this.#database, "SELECT value, updated_at FROM note WHERE key = ?").get(key);
    if (row === undefined) return undefined;
    return { value: JSON.parse(row.value as string) as T, updatedAt: row.updated_at as number };
  }
}
