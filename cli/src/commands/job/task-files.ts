import { mkdir, readdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { FormatError } from "@conun/vm";
import { type TaskFiles, taskFiles } from "@conun/vm/pack";
import { writeNamed } from "../../files.ts";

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

/**
 * Writes a task's files into a folder, with what it printed beside them.
 *
 * @throws CliError OUTPUT_EXISTS if another file is in the way.
 */
export async function writeFiles(
  folder: string,
  { files, folders }: Pick<TaskFiles, "files" | "folders">,
  stdout: Uint8Array = new Uint8Array(0),
): Promise<void> {
  const all = new Map(files);
  let name = STDOUT;
  while (all.has(name)) name = `_${name}`;
  if (stdout.length > 0) all.set(name, stdout);
  for (const path of folders) await mkdir(join(folder, path), { recursive: true });
  for (const [path, content] of all) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeNamed(join(folder, path), content);
  }
}
