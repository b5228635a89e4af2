import type { Stats } from "node:fs";
import { lstat, readdir } from "node:fs/promises";
import { MAX_FILES } from "../../../files/file-list.ts";
import { below } from "../folders.ts";

/** By their path in the folder, in Latin-1. A folder precedes what it holds. */
export type Listing = ReadonlyMap<string, Stats>;

/** It follows no links, and leaves out what disappears meanwhile. @throws Error if there are too many entries. */
export async function listFolder(root: string): Promise<Listing> {
  const listing = new Map<string, Stats>();
  const folders = [""];
  for (const folder of folders) {
    const names = await readdir(below(root, folder), "latin1").catch(unlessGone);
    for (const name of (names ?? []).sort().map((one) => folder + one)) {
      const stats = await lstat(below(root, name)).catch(unlessGone);
      if (stats === undefined) continue;
      if (listing.set(name, stats).size > MAX_FILES) throw new Error("a folder has more than 65,535 entries");
      if (stats.isDirectory()) folders.push(`${name}/`);
    }
  }
  return listing;
}

function unlessGone(error: NodeJS.ErrnoException): undefined {
  if (error.code !== "ENOENT" && error.code !== "ENOTDIR") throw error;
  return undefined;
}

export const stampOf = ({ ino, size, mtimeMs, ctimeMs }: Stats): string => `${ino} ${size} ${mtimeMs} ${ctimeMs}`;

export const stampOfListing = (listing: Listing): string =>
  [...listing].map(([name, stats]) => `${name} ${stampOf(stats)}`).join("\0");
