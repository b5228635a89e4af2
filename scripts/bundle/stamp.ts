import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";

/** What something was made from, and when that was read. */
export interface Stamp {
  /** Milliseconds since 1970. */
  readonly began: number;
  readonly files: readonly string[];
}

/** Whether there is a stamp, and none of its files has changed since. It reads none of them: that would take too long. */
export function isUnchanged(stamp: string, root: string): boolean {
  try {
    const { began, files } = JSON.parse(readFileSync(stamp, "utf8")) as Stamp;
    return files.every((file) => statSync(join(root, file)).ctimeMs < began);
  } catch {
    return false; // the stamp is missing or cut short, or one of its files is gone
  }
}
