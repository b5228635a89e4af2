// The files of installed packages, before they become a layer of an image or a part of a WebAssembly program.
import { readdir, readlink, stat } from "node:fs/promises";
import { join, posix } from "node:path";

/** A file on this machine. */
export interface SourceFile {
  readonly path: string;
  readonly size: number;
  readonly isExecutable?: boolean;
  /** In place of the time of the whole layer. */
  readonly mtimeMs?: number | undefined;
}

export type LayerEntry =
  | SourceFile
  | { readonly bytes: Uint8Array }
  | { readonly link: string }
  /** A hard link to a file of the same layer. */
  | { readonly sameAs: string }
  | { readonly isFolder: true };

/** By their paths in the image, without a leading slash. Folders follow from these paths. */
export type LayerEntries = Map<string, LayerEntry>;

/** The files and links below a folder, by their relative paths. `skips` is also asked for folders. */
export async function entriesBelow(root: string, skips: (name: string) => boolean): Promise<LayerEntries> {
  const entries: LayerEntries = new Map();
  const folders = [""];
  for (const folder of folders) {
    for (const entry of await readdir(join(root, folder), { withFileTypes: true })) {
      const name = posix.join(folder, entry.name);
      const path = join(root, name);
      if (skips(name)) continue;
      if (entry.isDirectory()) folders.push(name);
      else if (entry.isSymbolicLink()) entries.set(name, { link: await readlink(path) });
      else {
        const { mode, size } = await stat(path);
        entries.set(name, { path, size, isExecutable: (mode & 0o100) !== 0 });
      }
    }
  }
  return entries;
}
