import { parseTxRecord, serialiseTxRecord, type TxStore } from "@conun/sdk";
import type { TxRecord } from "@conun/sdk/internal";
import { atomically } from "@conun/sdk/internal/database";
import type { Books } from "./books.ts";

/** Transactions that are kept though they have ended, beside those of open holds. */
const KEPT = 1000;

/** The reference of a transaction of a hold: by it a seller that was killed finds out what it had sent. */
export const refOf = (hold: string, step: string): string => `${hold}/${step}`;

/** The transactions of the seller's account, in its books; these are of one account and one chain. */
export function outboxOf(books: Books): TxStore {
  const { database } = books;
  const records = (which: string, ...values: (string | number)[]): TxRecord[] =>
    database
      .prepare(`SELECT record FROM tx WHERE ${which}`)
      .all(...values)
      .map(({ record }) => parseTxRecord(record as string));
  const prune = database.prepare(
    `DELETE FROM tx WHERE rowid <= (SELECT max(rowid) FROM tx) - ${KEPT} AND status != 'sent'
       AND coalesce(substr(ref, 1, instr(ref, '/') - 1), '') NOT IN (SELECT id FROM hold)`,
  );
  return {
    put: async (record) =>
      atomically(database, () => {
        database
          .prepare("INSERT OR REPLACE INTO tx VALUES (?, ?, ?, ?, ?)")
          .run(record.id, record.ref ?? null, record.status, record.nonce, serialiseTxRecord(record));
        if (record.receipt === undefined) return;
        books.addTo("gas", record.receipt.cost);
        prune.run();
      }),
    open: async () => records("status IN ('queued', 'sent') ORDER BY nonce"),
    ended: async (_from, _chainId, count) =>
      records("status IN ('confirmed', 'reverted') ORDER BY nonce DESC LIMIT ?", count).reverse(),
    byRef: async (ref) => records("ref = ? ORDER BY rowid DESC LIMIT 1", ref)[0],
  };
}
