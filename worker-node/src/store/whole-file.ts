import { readFile } from "node:fs/promises";
import { writePrivate } from "@conun/sdk/internal/node";

/** Writes a file that only we can read; it is on disk, whole, when this resolves. */
export const writeWhole = (path: string, bytes: Uint8Array): Promise<void> => writePrivate(path, bytes, true);

/** A file's bytes; undefined if it is not there. */
export async function readIfThere(path: string): Promise<Uint8Array | undefined> {
  try {
    return await readFile(path);
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return undefined;
    throw error;
  }
}
