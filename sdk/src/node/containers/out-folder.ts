// Reads a task's /out or /checkpoint, in which no process can write any more.
import { constants, type Stats } from "node:fs";
import { lstat, opendir, readFile, readlink } from "node:fs/promises";
import { basename } from "node:path";
import { type ArchiveEntry, withArchive } from "../../files/archive.ts";
import { MAX_FILES, MAX_PATH_BYTES } from "../../files/file-list.ts";
import { isEmpty } from "./folders.ts";
import type { LinkedFile } from "./task-links.ts";

const SLASH = Buffer.from("/");

export interface OutEntry {
  /** Bytes, which need not be UTF-8. A folder's ends with a slash. */
  readonly name: Buffer;
  /** On the host; undefined for a folder. */
  readonly path: Buffer | undefined;
  readonly size: number;
  /** Whether path and size are those of a link's target. */
  readonly isLink?: true;
}

export interface OutFolder {
  /** Sorted by name. */
  readonly entries: readonly OutEntry[];
  /** The first entry that was left out: a link to no file of the task, a special file, or one whose path is too long. */
  readonly omitted?: string | undefined;
  /** The first link into /data that has another name than its target. It is left out too, but fails no task. */
  readonly renamedLink?: string | undefined;
}

/**
 * @param isSent Whether an entry, named in Latin-1, was there before the task. Such a folder is listed only for what it holds.
 * @param targetOf The file to which a link leads.
 * @returns Undefined if it has too many entries.
 */
export async function listOutFolder(
  folder: string,
  isSent?: (name: string, stats: Stats) => Promise<boolean>,
  targetOf?: (name: string) => Promise<LinkedFile | undefined>,
): Promise<OutFolder | undefined> {
  if (isEmpty(folder)) return { entries: [] };
  const root = Buffer.from(`${folder}/`);
  const entries: OutEntry[] = [];
  let seen = 0;
  let omitted: string | undefined;
  let renamedLink: string | undefined;
  const folders = [Buffer.alloc(0)];
  for (const parent of folders) {
    for await (const child of await opendir(Buffer.concat([root, parent]), { encoding: "latin1" })) {
      const name = Buffer.concat([parent, Buffer.from(child.name, "latin1")]);
      const path = Buffer.concat([root, name]);
      const stats = name.length > MAX_PATH_BYTES ? undefined : await lstat(path);
      const withSlash = Buffer.concat([name, SLASH]);
      if (stats?.isDirectory()) folders.push(withSlash);
      if (stats !== undefined && (await isSent?.(name.toString("latin1"), stats))) continue;
      if (++seen > MAX_FILES) return undefined;
      const target = stats?.isSymbolicLink() ? await readlink(path) : "";
      const linked = target === "" ? undefined : await targetOf?.(name.toString("latin1"));
      if (stats?.isDirectory()) entries.push({ name: withSlash, path: undefined, size: 0 });
      else if (stats?.isFile()) entries.push({ name, path, size: stats.size });
      else if (linked !== undefined) entries.push({ name, ...linked, isLink: true });
      else if (!/^\/data(\/|$)/.test(target)) omitted ??= name.toString();
      // Tools that write beside their input need a link to it, which is no result.
      else if (basename(target) !== basename(name.toString())) renamedLink ??= name.toString();
    }
  }
  return { entries: entries.sort((a, b) => Buffer.compare(a.name, b.name)), omitted, renamedLink };
}

/** Standard output, followed by an archive of the folder's entries if it has any. */
export async function appendFolder(stdout: Uint8Array, { entries }: OutFolder): Promise<Uint8Array> {
  const flag = constants.O_RDONLY | constants.O_NOFOLLOW;
  const read: ArchiveEntry[] = [];
  for (const { name, path } of entries)
    read.push({ name, content: path ? await readFile(path, { flag }) : Buffer.alloc(0) });
  return withArchive(stdout, read);
}
