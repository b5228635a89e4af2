import { readdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import type { Hex } from "@conun/sdk";
import { relaxed } from "./database.ts";
import { Ledger } from "./ledger.ts";
import { KEEP_SECONDS, MAX_REPORT_DAYS } from "./retention.ts";

/**
 * Removes the rows that no open duty, dispute or report needs. SQLite reuses their pages.
 *
 * @param isOpen Whether the worker still follows a job.
 * @param now Unix seconds.
 */
export function pruneJournal(database: DatabaseSync, isOpen: (job: Hex) => boolean, now: number): void {
  new Ledger(database).compact(now - KEEP_SECONDS);
  const firstDay = new Date((now - MAX_REPORT_DAYS * 86_400) * 1000).toISOString().slice(0, 10);
  relaxed(database, () => {
    // A share normally goes when its batch is settled, but a batch that was given back may never be.
    const uncommitted = database.prepare("SELECT job FROM seat_share EXCEPT SELECT job FROM commitment").all();
    const remove = database.prepare("DELETE FROM seat_share WHERE job = ?");
    for (const { job } of uncommitted) if (!isOpen(job as Hex)) remove.run(job as Hex);
    database
      .prepare(
        `DELETE FROM seat WHERE is_phone AND seen_at < ? AND earned = '0' AND out_at IS NULL
           AND seat NOT IN (SELECT seat FROM seat_share)`,
      )
      .run((now - KEEP_SECONDS) * 1000);
    database.prepare("DELETE FROM seat_day WHERE day < ?").run(firstDay);
  });
}

/** Of the files in a folder whose names match, removes all but the newest. */
export async function keepNewest(folder: string, pattern: RegExp, count: number): Promise<void> {
  const paths = (await readdir(folder)).filter((name) => pattern.test(name)).map((name) => join(folder, name));
  const dated = async (path: string) => ({ path, time: (await stat(path).catch(() => undefined))?.mtimeMs ?? 0 });
  const files = (await Promise.all(paths.map(dated))).sort((a, b) => b.time - a.time);
  for (const { path } of files.slice(count)) await rm(path, { force: true });
}
