import { mkdir, readdir, rename, rm, stat } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { type StoredFile, temporaryBeside, writeAtomic } from "@conun/sdk/internal/node";
import { FormatError } from "@conun/vm";
import { type TaskFiles, taskFiles } from "@conun/vm/pack";
import { cliError } from "../../../errors.ts";
import { writeNamed, writing } from "../../../files.ts";

/** What a task printed, in its folder of files. */
const STDOUT = "stdout";

/** The file in a task's folder that has what it printed; undefined if there is none. */
export async function printedIn(folder: string): Promise<string | undefined> {
  const entries = await readdir(folder, { withFileTypes: true });
  const files = new Set(entries.filter((entry) => entry.isFile()).map(({ name }) => name));
  let found: string | undefined;
  for (let name = STDOUT; files.has(name); name = `_${name}`) found = join(folder, name);
  return found;
}

/** Why files in a task's output come back in one piece with what it printed; undefined if they do not. */
export function whyUnreadable(output: Uint8Array): string | undefined {
  try {
    taskFiles(output);
    return undefined;
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    return `${error.message} Name files in /out without colons, backslashes and line breaks.`;
  }
}

interface Parts<File> {
  readonly files: ReadonlyMap<string, File>;
  readonly folders: readonly string[];
}

function withStdout<File>({ files, folders }: Parts<File>, stdout: File | undefined): ReadonlyMap<string, File> {
  const taken = new Set([...files.keys(), ...folders].map((path) => path.split("/")[0]));
  let name = STDOUT;
  while (taken.has(name)) name = `_${name}`;
  return stdout === undefined ? files : new Map([...files, [name, stdout]]);
}

/** The files of an output by their name in its folder. One without a folder has one file, with the empty name. */
export function layoutOf<File extends Uint8Array | StoredFile>(
  parts: Parts<File> & { readonly stdout: File },
): ReadonlyMap<string, File> {
  const { stdout, files, folders } = parts;
  if (files.size + folders.length === 0) return new Map([["", stdout]]);
  return withStdout(parts, ("cid" in stdout ? stdout.size : stdout.length) > 0 ? stdout : undefined);
}

/**
 * Writes a task's files into a folder, with what it printed beside them. A new folder appears only when it is complete.
 *
 * @throws CliError OUTPUT_EXISTS if another file is in the way; as {@link writing}.
 */
export async function writeFiles(
  folder: string,
  { files, folders }: Pick<TaskFiles, "files" | "folders">,
  stdout: Uint8Array = new Uint8Array(0),
): Promise<void> {
  const all = withStdout({ files, folders }, stdout.length > 0 ? stdout : undefined);
  const fill = async (root: string, write: (path: string, content: Uint8Array) => Promise<unknown>): Promise<void> => {
    for (const path of folders) await mkdir(join(root, path), { recursive: true });
    for (const [path, content] of all) {
      await mkdir(dirname(join(root, path)), { recursive: true });
      await write(join(root, path), content);
    }
  };
  if ((await stat(folder).catch(() => undefined)) !== undefined) return writing(folder, fill(folder, writeNamed));
  const draft = temporaryBeside(folder);
  const create = async (path: string, content: Uint8Array): Promise<void> => {
    if (await writeAtomic(path, content, { replace: false, flush: false })) return;
    const message = `${join(folder, relative(draft, path))} has the same name as another file of the task on this file system.`;
    throw cliError("OUTPUT_EXISTS", message, { hint: "Write the results to a file system that distinguishes case." });
  };
  try {
    await writing(folder, fill(draft, create));
    // Another command may have written the same results meanwhile.
    await rename(draft, folder).catch(() => writing(folder, fill(folder, writeNamed)));
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}
