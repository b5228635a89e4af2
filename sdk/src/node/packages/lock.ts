import { mkdir, rm, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { sleep } from "../../abort.ts";
import { touch } from "../last-use.ts";
import { conunPaths } from "../paths.ts";
import { digestOf } from "./download.ts";
import type { Following } from "./progress.ts";

const POLL_MS = 200;
const HEARTBEAT_MS = 2_000;
/** The holder of a lock without a heartbeat for this long was killed or suspended. */
const STALE_MS = 30_000;

/**
 * Makes the processes of this machine take turns, so that later ones find the first one's work in the cache. That only saves
 * work: `use` also runs if the lock cannot be made, and may overlap with a suspended holder.
 */
export async function withLock<T>(key: unknown, { onProgress, signal }: Following, use: () => Promise<T>): Promise<T> {
  const path = join(conunPaths().cache, "images", "locks", digestOf(JSON.stringify(key)));
  const release = (): Promise<void> => rm(path, { recursive: true, force: true });
  await mkdir(dirname(path), { recursive: true, mode: 0o700 }).catch(() => undefined);
  while (await mkdir(path).catch((error: NodeJS.ErrnoException) => error.code === "EEXIST")) {
    onProgress?.("waiting for another command that prepares an image", 0);
    await sleep(POLL_MS, signal);
    const held = await stat(path).catch(() => undefined);
    if (held !== undefined && Math.abs(Date.now() - held.mtimeMs) > STALE_MS) await release();
  }
  const heartbeat = setInterval(() => void touch(path), HEARTBEAT_MS).unref();
  try {
    return await use();
  } finally {
    clearInterval(heartbeat);
    await release().catch(() => undefined);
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
