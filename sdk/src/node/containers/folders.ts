// Folders that a task has written to. Their depth and permissions are the task's choice, so coreutils walk them.
import { createHash } from "node:crypto";
import {
  chmodSync,
  createReadStream,
  mkdirSync,
  opendirSync,
  readdirSync,
  rmdirSync,
  statfsSync,
  statSync,
  unlinkSync,
} from "node:fs";
import { readdir, rmdir, stat, unlink } from "node:fs/promises";
import { join } from "node:path";
import { execute, isRoot } from "./host.ts";

/** @param name In Latin-1, because its bytes need not be UTF-8. */
export const below = (folder: string | Buffer, name: string): Buffer =>
  Buffer.concat([Buffer.from(folder), Buffer.from(`/${name}`, "latin1")]);

/** Creates a folder in which the container's user can write. Its parent keeps other users of the machine out. */
export function createMountFolder(path: string): void {
  mkdirSync(path, { recursive: true });
  chmodSync(path, 0o777);
}

/**
 * Restores this user's access to everything in a folder that no container uses any more. It follows no links. chmod alone would
 * make every file look changed.
 */
export async function restoreAccess(path: string): Promise<void> {
  if (isRoot() || (isEmpty(path) && (statSync(path).mode & 0o700) === 0o700)) return;
  const locked = ["(", "-type", "d", "!", "-perm", "-u=rwx", "-o", "!", "-perm", "-u=rw", ")"];
  const found = await execute("find", [path, ...locked, "-print", "-quit"]).catch(() => undefined);
  if (found?.stdout !== "") await execute("chmod", ["-R", "u+rwX", "--", path]).catch(() => undefined);
}

/** Removes a folder that no container uses any more. */
export async function removeFolder(path: string): Promise<void> {
  await rmdir(path).catch(async () => {
    await restoreAccess(path);
    await execute("rm", ["-rf", "--", path]);
  });
}

/** As {@link removeFolder}, for one to which only this process adds entries. It starts no process if its subfolders are empty. */
export async function removeOwnFolder(path: string): Promise<void> {
  try {
    for (const entry of readdirSync(path, { withFileTypes: true })) {
      if (entry.isDirectory()) rmdirSync(join(path, entry.name));
      // A file can be large, and take long to delete.
      else await unlink(join(path, entry.name));
    }
    rmdirSync(path);
  } catch {
    await removeFolder(path);
  }
}

/** Removes a folder to which no task could write. An overlay's work folders are created without any permissions. */
export function removeSmallFolder(path: string): void {
  if (!isRoot()) chmodSync(path, 0o700);
  for (const entry of readdirSync(path, { withFileTypes: true })) {
    (entry.isDirectory() ? removeSmallFolder : unlinkSync)(join(path, entry.name));
  }
  rmdirSync(path);
}

/** The number of a folder's entries, counted up to `most`. Undefined if it cannot be read. */
export function entriesIn(path: string | Buffer, most: number): number | undefined {
  try {
    const folder = opendirSync(path, { bufferSize: most });
    try {
      let count = 0;
      while (count < most && folder.readSync() !== null) count++;
      return count;
    } finally {
      folder.closeSync();
    }
  } catch {
    return undefined;
  }
}

/** False also if the folder cannot be read. */
export const isEmpty = (path: string): boolean => entriesIn(path, 1) === 0;

export async function haveEqualContent(first: Buffer, second: Buffer): Promise<boolean> {
  const digestOf = async (path: Buffer): Promise<string> => {
    const hash = createHash("sha256");
    for await (const chunk of createReadStream(path)) hash.update(chunk);
    return hash.digest("hex");
  };
  return (await digestOf(first)) === (await digestOf(second));
}

/** Removes what a folder holds, while no process can write to it. */
export async function emptyFolder(path: string): Promise<void> {
  if (!isEmpty(path)) await execute("find", [path, "-mindepth", "1", "-delete"]);
}

/** The space of deleted files that processes hold open, such as Python's temporary files, on the device of `input`. */
export async function deletedBytes(pids: readonly string[], input: { dev: number; ino: number }): Promise<number> {
  const sizes = new Map<number, number>();
  for (const pid of pids) {
    for (const descriptor of await readdir(`/proc/${pid}/fd`).catch(() => [])) {
      const file = await stat(`/proc/${pid}/fd/${descriptor}`).catch(() => undefined);
      if (file?.nlink === 0 && file.dev === input.dev && file.ino !== input.ino) sizes.set(file.ino, file.blocks * 512);
    }
  }
  return [...sizes.values()].reduce((sum, size) => sum + size, 0);
}

export function freeBytes(path: string): number {
  const { bavail, bsize } = statfsSync(path);
  return bavail * bsize;
}
