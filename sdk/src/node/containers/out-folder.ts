// Reads a task's /out, in which no process can write any more.
import { constants } from "node:fs";
import { lstat, opendir, readFile, readlink } from "node:fs/promises";
import { type ArchiveEntry, withArchive } from "../../files/archive.ts";
import { MAX_FILES, MAX_PATH_BYTES } from "../../files/file-list.ts";

const SLASH = Buffer.from("/");

interface OutEntry {
  /** Bytes, which need not be UTF-8. A folder's ends with a slash. */
  readonly name: Buffer;
  /** On the host; undefined for a folder. */
  readonly path: Buffer | undefined;
  readonly size: number;
}

export interface OutFolder {
  /** Sorted by name. */
  readonly entries: readonly OutEntry[];
  /** The first entry that was left out: a link, a special file, or one whose path is too long. */
  readonly omitted?: string | undefined;
}

/** Undefined if it has too many entries. */
export async function listOutFolder(folder: string): Promise<OutFolder | undefined> {
  const root = Buffer.from(`${folder}/`);
  const entries: OutEntry[] = [];
  let seen = 0;
  let omitted: string | undefined;
  const folders = [Buffer.alloc(0)];
  for (const parent of folders) {
    for await (const child of await opendir(Buffer.concat([root, parent]), { encoding: "latin1" })) {
      if (++seen > MAX_FILES) return undefined;
      const name = Buffer.concat([parent, Buffer.from(child.name, "latin1")]);
      const path = Buffer.concat([root, name]);
      const stats = name.length > MAX_PATH_BYTES ? undefined : await lstat(path);
      if (stats?.isDirectory()) {
        const withSlash = Buffer.concat([name, SLASH]);
        folders.push(withSlash);
        entries.push({ name: withSlash, path: undefined, size: 0 });
      } else if (stats?.isFile()) entries.push({ name, path, size: stats.size });
      else if (!(stats?.isSymbolicLink() && /^\/data(\/|$)/.test(await readlink(path)))) {
        // Native scripts find their files by links to /data, which are not results.
        omitted ??= name.toString();
      }
    }
  }
  return { entries: entries.sort((a, b) => Buffer.compare(a.name, b.name)), omitted };
}

/** Standard output, followed by an archive of the folder's entries if it has any. */
export async function appendFolder(stdout: Uint8Array, { entries }: OutFolder): Promise<Uint8Array> {
  const flag = constants.O_RDONLY | constants.O_NOFOLLOW;
  const read: ArchiveEntry[] = [];
  for (const { name, path } of entries)
    read.push({ name, content: path ? await readFile(path, { flag }) : Buffer.alloc(0) });
  return withArchive(stdout, read);
}
