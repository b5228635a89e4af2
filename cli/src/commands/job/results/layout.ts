/** Decides the local names of a task's files, and of what it printed. */
import type { StoredFile } from "@conun/sdk/internal/node";
import {
  LINUX_NAMES,
  type NamedFiles,
  printableName,
  renamingLines,
  unusedName,
  withAllowedNames,
} from "@conun/vm/internal";
import type { Output } from "../../../output/output.ts";
import { nameRulesAt, STRICTEST_NAMES } from "./name-rules.ts";

/** What a task printed, in its folder of files. */
export const STDOUT = "stdout";
const LIKE_STDOUT = /^_*stdout(\/|$)/iu;

export interface Layout<File> {
  /** By their path in the task's folder. An output without a folder has one file, with the empty path. */
  readonly files: ReadonlyMap<string, File>;
  readonly folders: readonly string[];
  /** One printable line for each file or empty folder that does not have its usual name. */
  readonly changes: readonly string[];
  /** Only if a file of the task could be mistaken for what it printed: the right file, or "" if it printed nothing. */
  readonly printed?: string | undefined;
}

type Content = Uint8Array | StoredFile;

/**
 * The layout of a folder with a task's files, and with `stdout` unless that is empty.
 *
 * @param path Where it will be written. Throws as {@link nameRulesAt}.
 */
async function folderLayout<File extends Content>(
  path: string,
  given: NamedFiles<File>,
  stdout?: File,
): Promise<Layout<File>> {
  const isAmbiguous = [...given.files.keys(), ...given.folders].some((name) => LIKE_STDOUT.test(name));
  const isPlain = !isAmbiguous && withAllowedNames(given, STRICTEST_NAMES).renamed === undefined;
  const rules = isPlain ? LINUX_NAMES : await nameRulesAt(path);
  const local = isPlain && given.renamed === undefined ? given : withAllowedNames(given, rules);
  const { files, folders } = local;
  const changes = renamingLines(local);
  if (stdout === undefined || ("cid" in stdout ? stdout.size : stdout.length) === 0)
    return { files, folders, changes, printed: isAmbiguous ? "" : undefined };
  const name = unusedName(STDOUT, local, rules);
  if (name !== STDOUT) changes.push(`standard output -> "${name}"`);
  return { files: new Map([...files, [name, stdout]]), folders, changes, printed: isAmbiguous ? name : undefined };
}

/** The layout of a whole output: one file, or as {@link folderLayout} if the task left files. */
export async function layoutOf<File extends Content>(
  path: string,
  output: NamedFiles<File> & { readonly stdout: File },
): Promise<Layout<File>> {
  const { stdout, files, folders } = output;
  if (files.size + folders.length > 0) return folderLayout(path, output, stdout);
  return { files: new Map([["", stdout]]), folders: [], changes: [] };
}

/** The warning about a folder's {@link Layout.changes}. */
export const renamingWarning = (folder: string, changes: readonly string[]): string =>
  [`warning: renamed in ${printableName(folder)}, because the names are taken or not allowed there:`, ...changes].join(
    "\n  ",
  );

/** As {@link folderLayout} for the files of a single task, with a warning about all that are renamed. */
export async function announcedLayout<File extends Content>(
  out: Pick<Output, "note">,
  folder: string,
  files: NamedFiles<File>,
): Promise<Layout<File>> {
  const layout = await folderLayout(folder, files);
  if (layout.changes.length > 0) out.note(renamingWarning(folder, layout.changes));
  return layout;
}
