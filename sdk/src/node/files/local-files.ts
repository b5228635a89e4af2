import { readdir, realpath, stat } from "node:fs/promises";
import { join } from "node:path";
import { failure } from "../../errors/failure.ts";
import { MAX_FILES } from "../../files/file-list.ts";
import { isInside, misencodedName } from "../upload/paths.ts";
import { isResultsFolder, type Selection } from "../upload/selection.ts";

/** A file or an empty folder. */
export interface LocalEntry {
  /** Its path below the listed one, with a slash before each name. Empty for the listed path itself. */
  readonly suffix: string;
  readonly path: string;
  /** Its path without links. */
  readonly real: string;
  /** Undefined for a folder. */
  readonly size: number | undefined;
}

/** The record of a results folder, and what interrupted writes and downloads leave there. */
const OWN_FILE = /^\.conun-(results|[0-9a-f]+\.(tmp|partial|download))$/;

const unreadable = (message: string, hint: string, cause?: unknown): Error =>
  failure("FILES_UNREADABLE", message, { hint, cause });

export interface LocalListing {
  readonly selection: Selection;
  /** Called for each link in a folder that leads out of it. */
  readonly onOutside: (link: string, target: string) => void;
  /** Called with the results folders that were left out. */
  readonly onResults: (folders: readonly string[]) => void;
}

/**
 * A file, or all that a folder holds. Links are followed. Left out of a folder are version history, excluded files, other jobs'
 * results folders, and the records and partial downloads of its own results.
 *
 * @throws ConunError `FILES_UNREADABLE`
 */
export async function listLocal(
  root: string,
  { selection, onOutside, onResults }: LocalListing,
): Promise<LocalEntry[]> {
  const entries: LocalEntry[] = [];
  const results: string[] = [];
  let skipsResults = true;
  const visit = async (path: string, suffix: string, parents: readonly string[]): Promise<void> => {
    const failed = (cause: unknown): never => {
      throw unreadable(`The input ${path} cannot be read.`, "Check its path and permissions.", cause);
    };
    if (entries.length >= MAX_FILES)
      throw unreadable(`${root} has more than ${MAX_FILES} files, the limit of a task.`, "Pack them into an archive.");
    const stats = await stat(path).catch(failed);
    const real = await realpath(path).catch(failed);
    if (path !== root && selection.isOutput(real)) return;
    if (parents.length > 0 && !parents.some((parent) => isInside(parent, real))) onOutside(path, real);
    if (stats.isFile()) return void entries.push({ suffix, path, real, size: stats.size });
    if (!stats.isDirectory()) throw unreadable(`The input ${path} is not a file or a folder.`, "Save it as a file.");
    if (parents.includes(real)) throw unreadable(`${path} is a link to a folder that contains it.`, "Remove the link.");
    const all = await readdir(path, { withFileTypes: true }).catch(failed);
    const names = all.map(({ name }) => name);
    if (path !== root && skipsResults && (await isResultsFolder(path, names))) return void results.push(path);
    const children = all.filter(({ name }) => !OWN_FILE.test(name) && !selection.skips(join(path, name)));
    const misencoded = await misencodedName(path, children);
    if (misencoded !== undefined) throw unreadable(misencoded.message, misencoded.hint);
    if (children.length === 0 && !selection.leadsToOutput(real)) entries.push({ suffix, path, real, size: undefined });
    for (const { name } of children) await visit(join(path, name), `${suffix}/${name}`, [...parents, real]);
  };
  await visit(root, "", []);
  if (entries.length > 0 && results.length > 0) onResults(results);
  else if (results.length > 0) {
    // A folder that holds nothing but folders of results was named for them.
    skipsResults = false;
    await visit(root, "", []);
  }
  return entries.length > 0 ? entries : [{ suffix: "", path: root, real: root, size: undefined }];
}
