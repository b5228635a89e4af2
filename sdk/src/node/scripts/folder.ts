import type { Dirent, Stats } from "node:fs";
import { access, constants, readdir, readFile, realpath, stat } from "node:fs/promises";
import { basename, join, sep } from "node:path";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { isJunk, MOST_PACKED_BYTES } from "../../scripts/files.ts";
import { SecretScan } from "../../scripts/secrets.ts";
import type { Following } from "../packages/progress.ts";
import { isInside, misencodedName } from "../upload/paths.ts";

/**
 * Reads a folder's files to be packed with a program, by their paths in it, with `/` between names; or one file, by its name.
 * `onNotice` gets a warning about likely secrets.
 *
 * @throws ConunError `FILES_UNREADABLE` for what is no file, cannot be read, or lies outside of the folder.
 */
export async function readFiles(
  folder: string,
  { onNotice, signal }: Following = {},
): Promise<Map<string, Uint8Array>> {
  const files = new Map<string, Uint8Array>();
  const scan = new SecretScan();
  for (const { name, path } of await listFiles(folder, MOST_PACKED_BYTES, signal)) {
    signal?.throwIfAborted();
    const content = await readFile(path).catch((cause: unknown) => Promise.reject(unreadable(path, cause)));
    files.set(name, content);
    scan.check(path, content);
  }
  if (scan.warning !== undefined) onNotice?.(scan.warning);
  return files;
}

export interface ListedFile {
  /** Its path in the folder, with `/` between names. */
  readonly name: string;
  /** Begins with the folder as it was given. */
  readonly path: string;
  readonly stats: Stats;
}

/**
 * The files that {@link readFiles} would read, which may have `maxBytes` together. It throws the same errors.
 *
 * @param onFolder Called with the path of each folder in it.
 */
export async function listFiles(
  folder: string,
  maxBytes: number,
  signal?: AbortSignal,
  onFolder?: (name: string) => void,
): Promise<ListedFile[]> {
  const files: ListedFile[] = [];
  const root = await realpath(folder).catch((cause: unknown) => {
    throw refused(`The folder ${folder} cannot be read.`, "Name an existing folder or file.", cause);
  });
  let bytes = 0;
  const take = async (path: string, name: string): Promise<void> => {
    const stats = await stat(path);
    bytes += stats.size;
    if (bytes > maxBytes) {
      const hint = "Give each task its own part as input, or leave out what no task needs.";
      throw refused(`${folder} has more than ${maxBytes / 2 ** 20} MiB.`, hint);
    }
    await access(path, constants.R_OK);
    files.push({ name, path: kind.isFile() ? folder : join(folder, name), stats });
  };
  const walk = async (place: string, name: string): Promise<void> => {
    if (name !== "") onFolder?.(name.slice(0, -1));
    const entries = (await readdir(place, { withFileTypes: true })).filter((entry) => !isJunk(entry.name));
    const misencoded = await misencodedName(place, entries);
    if (misencoded !== undefined) throw refused(misencoded.message, misencoded.hint);
    for (const entry of entries) {
      signal?.throwIfAborted();
      const path = join(place, entry.name);
      const kind = entry.isSymbolicLink() ? await target(root, path) : entry;
      const to = `${name}${entry.name}`;
      if (kind.isDirectory()) await walk(path, `${to}/`);
      else if (kind.isFile()) await take(path, to);
      else throw refused(`${path} is neither a file nor a folder.`, "Move it out of the folder.");
    }
  };
  const kind = await stat(root);
  if (!kind.isDirectory() && !kind.isFile())
    throw refused(`${folder} is neither a file nor a folder.`, "Save it as a file.");
  await (kind.isFile() ? take(root, basename(folder)) : walk(root, "")).catch((cause: unknown) => {
    signal?.throwIfAborted();
    if (cause instanceof ConunError) throw cause;
    const { path = folder } = cause as NodeJS.ErrnoException;
    throw unreadable(path, cause);
  });
  return files;
}

/** What a link leads to. A folder above itself would have no end. */
async function target(root: string, path: string): Promise<Pick<Dirent, "isFile" | "isDirectory">> {
  const hint = "Copy what it leads to into the folder, or remove it.";
  const to = await realpath(path).catch((cause: unknown) => {
    throw refused(`${path} is a broken link.`, hint, cause);
  });
  if (!isInside(root, to)) throw refused(`${path} is a link out of the folder.`, hint);
  if (path.startsWith(`${to}${sep}`) || to === root) throw refused(`${path} is a link to a folder above it.`, hint);
  return stat(to);
}

function refused(message: string, hint: string, cause?: unknown): Error {
  return failure("FILES_UNREADABLE", message, { hint, cause });
}

const unreadable = (path: string, cause: unknown): Error =>
  refused(`${path} cannot be read.`, "Make it readable, or move it out of the folder.", cause);
