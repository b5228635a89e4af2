// Caches record an entry's last use as its modification time.
import { readdir, stat, utimes } from "node:fs/promises";
import { join } from "node:path";

/** Marks a file or folder as used now, if it exists. */
export async function touch(path: string): Promise<void> {
  const now = new Date();
  await utimes(path, now, now).catch(() => undefined);
}

/** The paths of a folder's entries that were not used in the last `ms` milliseconds. */
export async function unusedIn(folder: string, ms: number): Promise<string[]> {
  const unused: string[] = [];
  for (const name of await readdir(folder)) {
    const stats = await stat(join(folder, name)).catch(() => undefined);
    if (stats !== undefined && Date.now() - stats.mtimeMs > ms) unused.push(join(folder, name));
  }
  return unused;
}
