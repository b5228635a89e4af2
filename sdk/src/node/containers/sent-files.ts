// The files that an image has for its tasks' working folder: docs/design/containers.md, "The working folder".
import { lstat, opendir, realpath } from "node:fs/promises";
import { join } from "node:path";
import { below } from "./folders.ts";
import { execute, isRoot, NOBODY } from "./host.ts";

/** Where a layer has these files. It may be a link to the layer's /data. */
export const SENT_FOLDER = "/opt/conun/sent";
/**
 * An image with such files sets this variable: to `links` for a script, and to `optional` for a
 * command. A worker that provides the files replaces it with `copies` or `overlay`, and one that leaves them out with `none`.
 */
export const SENT_VARIABLE = "CONUN_FILES";
/** Where a container with an overlay finds what it has made or changed in /out, read-only. */
export const CHANGES_FOLDER = "/run/conun-changes";

/** Only among copies can the kernel rename a folder, but every container pays for them. */
const MAX_COPIED = { bytes: 64 * 2 ** 20, entries: 1000 };

/** A command that reads its files there expects an empty working folder. */
export const namesDataFolder = (words: readonly string[]): boolean =>
  words.some((word) => /(?<![\w./-])\/data(?![\w.-])/.test(word));

export interface SentFiles {
  /** Real paths in Podman's store. Of two files with the same name, the later folder's counts. */
  readonly folders: readonly string[];
  readonly areFew: boolean;
}

/**
 * Finds the files in an image, and makes the tasks' user their owner.
 *
 * @param layers The folders of its layers, the lowest first.
 * @throws HostFailure
 */
export async function findSentFiles(layers: readonly string[]): Promise<SentFiles> {
  const folders: string[] = [];
  for (const layer of layers) {
    const root = await realpath(layer);
    const folder = await realpath(join(root, SENT_FOLDER)).catch(() => "");
    // Any other link in the image could lead to the files of this machine.
    if (folder !== join(root, SENT_FOLDER) && folder !== join(root, "data")) continue;
    const stats = await lstat(folder);
    if (!stats.isDirectory()) continue;
    // chown changes a folder after its content, so the owner of the folder shows whether it has finished.
    if (isRoot() && stats.uid !== NOBODY) await execute("chown", ["-RhP", `${NOBODY}:${NOBODY}`, "--", folder]);
    folders.push(folder);
  }
  return { folders, areFew: await areFew(folders) };
}

async function areFew(roots: readonly string[]): Promise<boolean> {
  const folders: (string | Buffer)[] = [...roots];
  let [bytes, entries] = [0, 0];
  for (const folder of folders) {
    for await (const { name } of await opendir(folder, { encoding: "latin1" })) {
      const path = below(folder, name);
      const stats = await lstat(path);
      if (stats.isDirectory()) folders.push(path);
      else bytes += stats.size;
      if (++entries > MAX_COPIED.entries || bytes > MAX_COPIED.bytes) return false;
    }
  }
  return true;
}
