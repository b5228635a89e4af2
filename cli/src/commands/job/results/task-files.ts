import { readdir, rename, rm, stat } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { temporaryBeside, writeAtomic } from "@conun/sdk/internal/node";
import { FormatError, printableName } from "@conun/vm/internal";
import { taskFiles } from "@conun/vm/pack";
import { cliError } from "../../../errors.ts";
import { makeFolder, writeNamed, writing } from "../../../files.ts";
import { type Layout, STDOUT } from "./layout.ts";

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
    return `${error.message} Its output is kept in one piece.`;
  }
}

/**
 * Writes a task's files into a folder. A new folder appears only when it is complete.
 *
 * @throws CliError OUTPUT_EXISTS if another file is in the way; as {@link writing}.
 */
export async function writeFiles(folder: string, { files, folders }: Layout<Uint8Array>): Promise<void> {
  const fill = async (root: string, write: (path: string, content: Uint8Array) => Promise<unknown>): Promise<void> => {
    for (const path of folders) await makeFolder(join(root, path));
    for (const [path, content] of files) {
      await makeFolder(dirname(join(root, path)));
      await write(join(root, path), content);
    }
  };
  if ((await stat(folder).catch(() => undefined)) !== undefined) return writing(folder, fill(folder, writeNamed));
  const draft = temporaryBeside(folder);
  const create = async (path: string, content: Uint8Array): Promise<void> => {
    if (await writeAtomic(path, content, { replace: false, flush: false })) return;
    const message = `${printableName(join(folder, relative(draft, path)))} has the same name as another file of the task on this file system.`;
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
