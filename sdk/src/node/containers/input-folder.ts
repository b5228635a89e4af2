import { chmodSync, readdirSync, writeFileSync } from "node:fs";
import { chmod, cp, link, mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";

/** Where a task finds its input files, read-only. */
export const INPUT_FOLDER = "/in";
/** Up to this size, handing the write to another thread costs more than the write. */
const SMALL_STDIN_BYTES = 65_536;

export interface InputFolder {
  /** Each file's path in the folder, and that of its content on the same disk. */
  readonly files: readonly (readonly [path: string, content: string])[];
  readonly folders: readonly string[];
}

/** A hard link, or a copy where the file system allows no further one. */
const linkOrCopy = (from: string, to: string): Promise<void> =>
  link(from, to).catch(() => cp(from, to, { preserveTimestamps: true }));

/** Replaces what a folder holds. The container may be running, because it cannot write there. */
export async function fillInputFolder(root: string, { files, folders }: InputFolder): Promise<void> {
  const created = new Set<string>();
  const create = async (path: string): Promise<void> => {
    if (created.has(path)) return;
    if (path !== root) await create(dirname(path));
    created.add(path);
    await mkdir(path, { recursive: true });
    await chmod(path, 0o755);
  };
  await create(root);
  // Starting a process for this would take as long as a short task.
  for (const name of readdirSync(root)) await rm(join(root, name), { recursive: true });
  for (const path of folders) await create(join(root, path));
  for (const [path, content] of files) {
    await create(dirname(join(root, path)));
    await linkOrCopy(content, join(root, path));
    // A task's copy inherits the mode. The folder is mounted read-only.
    await chmod(join(root, path), 0o755);
  }
}

/** Creates the file from which a task reads standard input. @param stdin Its bytes, or the path of a cached file. */
export async function writeStdin(path: string, stdin: Uint8Array | string): Promise<void> {
  if (typeof stdin === "string") return linkOrCopy(stdin, path);
  if (stdin.length <= SMALL_STDIN_BYTES) writeFileSync(path, stdin);
  else await writeFile(path, stdin);
  chmodSync(path, 0o444);
}
