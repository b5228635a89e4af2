/** For each table, the id of the entry that a row of it is part of. */
const SOURCES: Readonly<Record<string, (row: string) => string>> = {
  pins: (row) => `'pin/' || ${row}.cid`,
  receipts: (row) => `'pin/' || ${row}.cid`,
  jobs: (row) => `'job/' || ${row}.job`,
  outputs: (row) => `concat_ws('/', 'output', ${row}.job, ${row}.batch, ${row}.slot, ${row}.turn)`,
};

const trigger = (table: string, event: string, ids: (row: string) => string): string =>
  `CREATE TRIGGER ${table}_${event} AFTER ${event} ON ${table} BEGIN
    INSERT INTO changes ${ids(event === "delete" ? "old" : "new")} ON CONFLICT DO NOTHING; END;`;

/** Made when a folder first serves a group. Triggers note each change in its own transaction, so that a kill loses none. */
export const JOINING: string = [
  ...Object.entries(SOURCES).flatMap(([table, id]) => [
    `INSERT OR IGNORE INTO changes SELECT ${id(table)} FROM ${table};`,
    ...["insert", "update", "delete"].map((event) => trigger(table, event, (row) => `VALUES (${id(row)})`)),
  ]),
  ...["insert", "delete"].map((event) =>
    trigger("blocks", event, (row) => `SELECT 'pin/' || cid FROM pinned WHERE hash = ${row}.hash`),
  ),
].join("\n");
