import { randomBytes } from "node:crypto";
import { rmSync, writeFileSync } from "node:fs";
import { link, lstat, mkdir, readFile, stat, unlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { failure } from "../errors/failure.ts";
import { rawPath } from "./raw-path.ts";
import { renameSyncWhenFree, renameWhenFree } from "./rename.ts";

export type FileContent = string | Uint8Array | Iterable<string> | AsyncIterable<string>;

export interface AtomicOptions {
  /** Whether an existing file is replaced. Default: true. */
  readonly replace?: boolean;
  /** Permissions of the file, before the umask. */
  readonly mode?: number;
  /** Whether to wait until the content is on the disk, which takes milliseconds. Default: true. */
  readonly flush?: boolean;
}

/** A unique name beside a path, for what is renamed to that path once it is complete. */
export const temporaryBeside = (path: string): string =>
  join(dirname(path), `.conun-${randomBytes(8).toString("hex")}.tmp`);

/** Whether a name is from {@link temporaryBeside}. A killed process can leave such a file behind. */
export const isTemporary = (name: string): boolean => /^\.conun-[0-9a-f]{16}\.tmp$/.test(name);

/**
 * Writes a file completely or not at all: a failed write leaves no fragment, and keeps the previous file.
 *
 * @returns False if the path exists and `replace` is false.
 */
export async function writeAtomic(
  path: string,
  content: FileContent,
  { replace = true, mode = 0o666, flush = true }: AtomicOptions = {},
): Promise<boolean> {
  const temporary = rawPath(temporaryBeside(path));
  try {
    await writeFile(temporary, content, { flag: "wx", mode, flush });
    if (!replace) return await moveIfAbsent(temporary, rawPath(path));
    await renameWhenFree(temporary, rawPath(path));
    return true;
  } finally {
    await unlink(temporary).catch(() => undefined);
  }
}

/** The synchronous form of {@link writeAtomic}. It always replaces an existing file. */
export function writeAtomicSync(
  path: string,
  content: string | Uint8Array,
  { mode = 0o666, flush = true }: Omit<AtomicOptions, "replace"> = {},
): void {
  const temporary = temporaryBeside(path);
  try {
    writeFileSync(temporary, content, { flag: "wx", mode, flush });
    renameSyncWhenFree(temporary, path);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}

/** Unlike a rename, a hard link never replaces a file, even one that another process has just created. */
async function moveIfAbsent(from: string | Buffer, to: string | Buffer): Promise<boolean> {
  try {
    await link(from, to);
  } catch {
    // Either the file exists, or the file system has no hard links (FAT, many network shares).
    if ((await lstat(to).catch(() => undefined)) !== undefined) return false;
    await renameWhenFree(from, to);
  }
  return true;
}

/**
 * Writes a file that only its owner can read, with {@link writeAtomic}, and creates its folder.
 *
 * @param replace Whether an existing file is replaced; without, `KEYSTORE_EXISTS`.
 */
export async function writePrivate(path: string, content: FileContent, replace: boolean): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  if (await writeAtomic(path, content, { replace, mode: 0o600 })) return;
  throw failure("KEYSTORE_EXISTS", `There is a file at ${path} already.`);
}

/**
 * Refuses a file that others may read or write. Windows has other means and is not checked.
 *
 * @throws ConunError `KEYSTORE_EXPOSED`.
 */
export async function requirePrivate(path: string): Promise<void> {
  if (process.platform === "win32") return;
  const { mode } = await stat(path);
  if ((mode & 0o077) !== 0) {
    const shown = (mode & 0o777).toString(8).padStart(3, "0");
    throw failure("KEYSTORE_EXPOSED", `${path} is open to others (mode ${shown}).`, { details: { path, mode } });
  }
}

/** Reads a file that only its owner can read. Throws `KEYSTORE_EXPOSED`, and what the file system says. */
export async function readPrivate(path: string): Promise<Buffer> {
  await requirePrivate(path);
  return readFile(path);
}
