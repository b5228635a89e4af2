/** Replaces an index or a joined table, unless the user has edited it. */

import { createHash } from "node:crypto";
import { createReadStream, existsSync } from "node:fs";
import { replaceFile } from "../../../files.ts";

/** The SHA-256 of the versions that commands have written. */
export interface TableVersions {
  readonly digests: readonly string[];
  add(digest: string): Promise<void>;
}

/** SHA-256 of a file; undefined if it cannot be read. */
export async function fileDigest(path: string | Buffer): Promise<string | undefined> {
  const hash = createHash("sha256");
  try {
    for await (const chunk of createReadStream(path)) hash.update(chunk as Buffer);
  } catch {
    return undefined;
  }
  return hash.digest("hex");
}

export async function isEditedTable(path: string, digests: readonly string[]): Promise<boolean> {
  return existsSync(path) && !digests.includes((await fileDigest(path)) ?? "");
}

/** @returns A warning if the file was left alone. */
export async function replaceTable(
  path: string,
  blocks: Iterable<string> | AsyncIterable<string>,
  versions: TableVersions,
): Promise<string | undefined> {
  if (await isEditedTable(path, versions.digests)) {
    return `warning: ${path} was changed or written by another program and was not overwritten; move it away to get a new one`;
  }
  const hashed = async function* (): AsyncGenerator<string> {
    const hash = createHash("sha256");
    for await (const block of blocks) {
      hash.update(block);
      yield block;
    }
    // Before the file is replaced: the command may die in between.
    await versions.add(hash.digest("hex"));
  };
  await replaceFile(path, hashed());
  return undefined;
}
