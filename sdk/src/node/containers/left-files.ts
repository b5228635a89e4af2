// Chooses which of the files in a task's /out and /checkpoint are returned.
import { totalSize } from "../../sizes.ts";
import type { Finished } from "./container.ts";
import { listOutFolder, type OutEntry, type OutFolder } from "./out-folder.ts";

/** A folder is undefined if it has too many entries. */
export interface LeftFiles {
  readonly out: OutFolder | undefined;
  readonly checkpoint: OutFolder | undefined;
}

export const NO_FILES: OutFolder = { entries: [] };

export async function listLeftFiles({ out, checkpoint }: Finished): Promise<LeftFiles> {
  if (out === undefined || checkpoint === undefined) return { out: NO_FILES, checkpoint: NO_FILES };
  const links = out.links(checkpoint);
  return {
    out: await listOutFolder(
      out.path,
      (name, stats) => out.isSent(name, stats),
      (name) => links.fileAt(`out/${name}`),
    ),
    checkpoint: await listOutFolder(checkpoint, undefined, (name) => links.fileAt(`checkpoint/${name}`)),
  };
}

/**
 * As many entries as fit into some bytes. Small files are preferred to large ones, and all files to the copies of links.
 *
 * @param sizeOf The bytes that entries need.
 */
export function fitting(
  folder: OutFolder,
  bytes: number,
  sizeOf: (entries: readonly OutEntry[]) => number = totalSize,
): { readonly kept: OutFolder; readonly dropped: readonly OutEntry[] } {
  if (folder.entries.length === 0 || sizeOf(folder.entries) <= bytes) return { kept: folder, dropped: [] };
  const byPriority = folder.entries.toSorted((a, b) => (a.isLink ? 1 : 0) - (b.isLink ? 1 : 0) || a.size - b.size);
  const dropped = new Set<OutEntry>();
  let room = bytes;
  for (const entry of byPriority) {
    const size = sizeOf([entry]);
    if (size > room) dropped.add(entry);
    else room -= size;
  }
  return { kept: { ...folder, entries: folder.entries.filter((entry) => !dropped.has(entry)) }, dropped: [...dropped] };
}
