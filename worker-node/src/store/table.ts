import type { DatabaseSync, SQLInputValue } from "node:sqlite";
import { query } from "./queries.ts";

/** The fields of records, by how they are stored. */
export interface Fields<T> {
  /** Text and numbers. */
  readonly plain: readonly (keyof T & string)[];
  /** Integers of any size, as decimal text. */
  readonly bigints: readonly (keyof T & string)[];
  readonly flags?: readonly (keyof T & string)[];
  /** Arrays, as JSON. They may contain bigints. */
  readonly lists?: readonly (keyof T & string)[];
}

/** Records in a table that has a column for each field, in snake case. Undefined is stored as null. */
export class Table<T extends object> {
  readonly #database: DatabaseSync;
  readonly #name: string;
  /** Column, field, and what makes the field's value of the column's. */
  readonly #columns: readonly (readonly [column: string, field: keyof T & string, read: (value: unknown) => unknown])[];

  constructor(database: DatabaseSync, name: string, { plain, bigints, flags = [], lists = [] }: Fields<T>) {
    const of = (fields: typeof plain, read: (value: unknown) => unknown) =>
      fields.map((field) => [field.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`), field, read] as const);
    this.#database = database;
    this.#name = name;
    this.#columns = [
      ...of(plain, (value) => value),
      ...of(bigints, (value) => BigInt(value as string)),
      ...of(flags, (value) => value === 1),
      ...of(lists, (value) => JSON.parse(value as string, (_, item) => (item?.bigint ? BigInt(item.bigint) : item))),
    ];
  }

  /**
   * Stores a record.
   *
   * @param conflict What becomes of one that is there already, in SQL; without it that is an error.
   * @param more Values of columns that no field has.
   */
  insert(record: T, conflict = "", more: Readonly<Record<string, number>> = {}): void {
    const columns = [...this.#columns.map(([column]) => column), ...Object.keys(more)];
    const values = [...this.#columns.map(([, field]) => stored(record[field])), ...Object.values(more)];
    const places = columns.map(() => "?").join(", ");
    const sql = `INSERT INTO ${this.#name} (${columns.join(", ")}) VALUES (${places}) ${conflict}`;
    query(this.#database, sql).run(...values);
  }

  /** Stores a record in place of the one with its key. */
  replace(record: T, more: Readonly<Record<string, number>> = {}): void {
    const updates = this.#columns.map(([column]) => `${column} = excluded.${column}`);
    this.insert(record, `ON CONFLICT DO UPDATE SET ${updates.join(", ")}`, more);
  }

  /** Records of the table. @param rest What follows the table's name in SQL. */
  select(rest: string, ...values: readonly SQLInputValue[]): T[] {
    const rows = query(this.#database, `SELECT * FROM ${this.#name} ${rest}`).all(...values);
    return rows.map((row) => {
      const record: Record<string, unknown> = {};
      for (const [column, field, read] of this.#columns) {
        // A journal that was only read since an update lacks the newer columns.
        const value = row[column] ?? undefined;
        record[field] = value === undefined ? undefined : read(value);
      }
      return record as T;
    });
  }
}

function stored(value: unknown): SQLInputValue {
  if (typeof value === "bigint") return String(value);
  if (typeof value === "boolean") return Number(value);
  if (Array.isArray(value))
    return JSON.stringify(value, (_, item) => (typeof item === "bigint" ? { bigint: String(item) } : item));
  return (value ?? null) as SQLInputValue;
}
