import { mkdir, readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { copyInto, filesIn, linkInto, PLAIN_NAME } from "./files.ts";

/** Where a validator's folder holds the job data. */
export const STORAGE_FOLDER = "data/storage";
/** The folders in which a backup collects its files. The number is the id of its process. */
export const COPY_NAME: RegExp = /^copy-(\d+)_\w+$/;
const BLOCKS = "blocks";

function ignoreMissing(error: NodeJS.ErrnoException): [] {
  if (error.code !== "ENOENT") throw error;
  return [];
}

const namesIn = async (folder: string): Promise<string[]> =>
  (await readdir(folder).catch(ignoreMissing)).filter((name) => PLAIN_NAME.test(name));

/**
 * Links the blocks that a copy of a storage folder lacks. The service may run meanwhile: a block appears whole and never changes,
 * and one that it deletes is no longer needed.
 */
export async function linkBlocks(from: string, to: string, signal?: AbortSignal): Promise<void> {
  for (const shard of await namesIn(join(from, BLOCKS))) {
    signal?.throwIfAborted();
    const [source, target] = [join(from, BLOCKS, shard), join(to, BLOCKS, shard)];
    await mkdir(target, { recursive: true });
    const linked = new Set(await readdir(target));
    for (const name of await namesIn(source)) {
      if (!linked.has(name)) await linkInto(join(source, name), join(target, name)).catch(ignoreMissing);
    }
  }
}

/** Completes the copy of a storage folder whose service does not run. */
export async function copyStorage(from: string, to: string): Promise<void> {
  await linkBlocks(from, to);
  for (const name of await namesIn(from)) {
    if (name === BLOCKS || COPY_NAME.test(name)) continue;
    const [source, target] = [join(from, name), join(to, name)];
    if (!(await stat(source)).isDirectory()) await copyInto(source, target);
    else for await (const file of filesIn(source)) await copyInto(join(source, file), join(target, file));
  }
}
