import { join } from "node:path";
import { acquireLock } from "../file-lock.ts";
import { conunPaths } from "../paths.ts";
import { digestOf } from "./download.ts";
import type { Following } from "./progress.ts";

/**
 * Makes the processes of this machine take turns, so that later ones find the first one's work in the cache. That only saves
 * work: `use` also runs if the lock cannot be made, and may overlap with a suspended holder.
 */
export async function withLock<T>(key: unknown, { onProgress, signal }: Following, use: () => Promise<T>): Promise<T> {
  const path = join(conunPaths().cache, "images", "locks", digestOf(JSON.stringify(key)));
  const onWait = (): void => onProgress?.("waiting for another command that prepares an image", 0);
  const lock = await acquireLock(path, { signal, onWait }).catch(() => signal?.throwIfAborted());
  try {
    return await use();
  } finally {
    await lock?.[Symbol.asyncDispose]().then(undefined, () => undefined);
  }
}

/** Of the processes that miss something in a cache, one makes it, and the others wait for that. */
export async function findOrMake<T>(
  key: unknown,
  { find, make }: { find(): Promise<T | undefined>; make(): Promise<T> },
  following: Following,
): Promise<T> {
  return (await find()) ?? withLock(key, following, async () => (await find()) ?? make());
}
