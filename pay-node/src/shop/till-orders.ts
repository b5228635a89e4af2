import { DatabaseSync } from "node:sqlite";

/**
 * Deletes unpaid orders from the file of the shop's POS terminal, to which every visit to a checkout adds one. A
 * `PayStore` cannot delete, so this works on the file. Synchronise the terminal first: it ignores a payment whose order
 * it does not have.
 *
 * @param before Milliseconds since 1970; only orders made earlier are deleted.
 */
export function dropUnpaidOrders(path: string, before: number): void {
  using database = new DatabaseSync(path);
  database
    .prepare(
      `DELETE FROM pay WHERE key >= 'till/order/' AND key < 'till/order0'
         AND value ->> 'sale' IS NULL AND value ->> 'at' < ?`,
    )
    .run(before);
}
