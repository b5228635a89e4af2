import { rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/**
 * What a command tells the running worker, by an empty file. It holds for the current run only.
 *
 * - `finish`: take no new work.
 * - `restart`: the next stop is short, so keep the claims.
 */
export type Intent = "finish" | "restart";

const fileOf = (stateDir: string, intent: Intent): string => join(stateDir, `${intent}.intent`);

/** When it was announced, in Unix milliseconds; 0 if it was not. */
export function intentSince(stateDir: string, intent: Intent): number {
  return statSync(fileOf(stateDir, intent), { throwIfNoEntry: false })?.mtimeMs ?? 0;
}

export function clearIntent(stateDir: string, intent: Intent): void {
  rmSync(fileOf(stateDir, intent), { force: true });
}

/** Does nothing where no worker has ever run. */
export function announceIntent(stateDir: string, intent: Intent): void {
  if (statSync(stateDir, { throwIfNoEntry: false }) === undefined) return;
  clearIntent(stateDir, intent);
  // Root writes this too, and must not follow a link.
  writeFileSync(fileOf(stateDir, intent), "", { flag: "wx" });
}
