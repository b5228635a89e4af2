import type { DatabaseSync, StatementSync } from "node:sqlite";
import type { SignedBundle } from "@conun/sdk/internal/storage";

/** Tables of the receipt book. */
export const RECEIPT_TABLES = `
  CREATE TABLE receipts (root TEXT PRIMARY KEY, cid TEXT NOT NULL, until INTEGER NOT NULL) WITHOUT ROWID;
  CREATE INDEX receipts_cid ON receipts (cid);
`;

/** The bundles that a service has signed for, by their result roots. */
export class ReceiptBook {
  readonly #db: DatabaseSync;
  readonly #finding: Readonly<Record<"root" | "cid", StatementSync>>;

  constructor(db: DatabaseSync) {
    this.#db = db;
    const finding = (by: string) => db.prepare(`SELECT root, cid, until FROM receipts WHERE ${by} = ?`);
    this.#finding = { root: finding("root"), cid: finding("cid") };
  }

  /** Enters a bundle; the time of one that is there is never shortened. */
  enter({ root, cid, until }: SignedBundle): void {
    this.#db
      .prepare(
        "INSERT INTO receipts VALUES (?, ?, ?) ON CONFLICT (root) DO UPDATE SET until = max(until, excluded.until)",
      )
      .run(root, cid, until);
  }

  find(by: "root" | "cid", value: string): SignedBundle | undefined {
    const row = this.#finding[by].get(value);
    return row && ({ ...row } as unknown as SignedBundle);
  }

  /** Strikes out the bundles that no pin holds any more. */
  dropUnpinned(): void {
    this.#db.exec("DELETE FROM receipts WHERE cid NOT IN (SELECT cid FROM pins)");
  }
}
