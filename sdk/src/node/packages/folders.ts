import { mkdir, mkdtemp, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join, sep } from "node:path";
import { failure } from "../../errors/failure.ts";
import { conunPaths } from "../paths.ts";
import { renameWhenFree } from "../rename.ts";

/** On Windows, a virus scanner may still have a new file open. */
const REMOVAL_RETRIES = 5;

const exists = (path: string): Promise<boolean> => stat(path).then(Boolean, () => false);

/** Gives `use` an empty folder in the cache, which is gone afterwards. Throws ConunError `CACHE_UNWRITABLE`. */
export async function withFolder<T>(use: (folder: string) => Promise<T>): Promise<T> {
  const { cache } = conunPaths();
  let folder: string | undefined;
  try {
    await mkdir(cache, { recursive: true, mode: 0o700 });
    folder = await mkdtemp(join(cache, "making-"));
    return await use(folder);
  } catch (cause) {
    if (!/^E(ACCES|DQUOT|NOSPC|NOTDIR|PERM|ROFS)$/.test(String((cause as NodeJS.ErrnoException).code))) throw cause;
    throw failure("CACHE_UNWRITABLE", `${cache} cannot be written: ${(cause as Error).message}.`, { cause });
  } finally {
    if (folder !== undefined) await rm(folder, { recursive: true, force: true, maxRetries: REMOVAL_RETRIES });
  }
}

/** A folder of the cache that is filled once: whole or not at all, also where several do so at a time. */
export async function folderOnce(name: string, fill: (folder: string) => Promise<void>): Promise<string> {
  const path = join(conunPaths().cache, name);
  if (await exists(path)) return path;
  await withFolder(async (folder) => {
    await fill(folder);
    await mkdir(dirname(path), { recursive: true });
    await renameWhenFree(folder, path).catch(async (error: unknown) => {
      if (!(await exists(path))) throw error;
    });
  });
  return path;
}

/** Writes files by their paths below a folder. One that would lie outside of it is left out. */
export async function writeFiles(
  folder: string,
  files: Iterable<readonly [string, Uint8Array | string]>,
): Promise<void> {
  const made = new Set<string>();
  for (const [name, content] of files) {
    const path = join(folder, name);
    if (!path.startsWith(folder + sep) || name.endsWith("/")) continue;
    if (!made.has(dirname(path))) await mkdir(dirname(path), { recursive: true });
    made.add(dirname(path));
    await writeFile(path, content);
  }
}
