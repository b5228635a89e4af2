import type { DatabaseSync, StatementSync } from "node:sqlite";

const statements = new WeakMap<DatabaseSync, Map<string, StatementSync>>();

/** A query that is compiled once, because every round runs it. Its text must not contain values. */
export function query(database: DatabaseSync, sql: string): StatementSync {
  const known = statements.get(database) ?? new Map<string, StatementSync>();
  const statement = known.get(sql) ?? database.prepare(sql);
  statements.set(database, known.set(sql, statement));
  return statement;
}

/** Changes whenever this connection or another one writes to the database. */
export function versionOf(database: DatabaseSync): string {
  const own = query(database, "SELECT total_changes() AS count").get()?.count;
  return `${own} ${query(database, "PRAGMA data_version").get()?.data_version}`;
}
