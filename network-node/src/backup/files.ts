import { constants } from "node:fs";
import { copyFile, link, mkdir, opendir } from "node:fs/promises";
import { dirname, join } from "node:path";

/** The names that a validator gives to its files. Others are temporary, or belong to the operating system. */
export const PLAIN_NAME: RegExp = /^\w[\w.-]*$/;

/** Yields the paths of a folder's files, relative to it. It never holds them all, because there may be millions. */
export async function* filesIn(folder: string): AsyncGenerator<string> {
  for await (const entry of await opendir(folder, { bufferSize: 256 })) {
    if (!PLAIN_NAME.test(entry.name)) continue;
    if (!entry.isDirectory()) yield entry.name;
    else for await (const name of filesIn(join(folder, entry.name))) yield `${entry.name}/${name}`;
  }
}

/** Copies a file, and creates the folder that it goes into. */
export async function copyInto(source: string, target: string): Promise<void> {
  await mkdir(dirname(target), { recursive: true });
  await copyFile(source, target, constants.COPYFILE_FICLONE);
}

/** Copies a file that never changes. A hard link takes neither time nor space, but not every file system has them. */
export const linkInto = (source: string, target: string): Promise<void> =>
  link(source, target).catch(() => copyInto(source, target));
