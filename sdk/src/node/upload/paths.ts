import { isUtf8 } from "node:buffer";
import { readdir } from "node:fs/promises";
import { isAbsolute, join, relative, sep } from "node:path";

/** Whether a path is a folder or lies below it. Links are not resolved. */
export function isInside(folder: string, path: string): boolean {
  const below = relative(folder, path);
  return below !== ".." && !below.startsWith(`..${sep}`) && !isAbsolute(below);
}

/**
 * Describes the first entry of a folder whose name is not UTF-8. Node decodes such a name with replacement characters, and
 * then cannot open the file.
 */
export async function misencodedName(
  folder: string,
  entries: readonly { readonly name: string }[],
): Promise<{ readonly message: string; readonly hint: string } | undefined> {
  const suspects = new Set(entries.map(({ name }) => name).filter((name) => name.includes("\uFFFD")));
  if (suspects.size === 0) return undefined;
  const raw = (await readdir(folder, "buffer")).find((name) => !isUtf8(name) && suspects.has(name.toString()));
  if (raw === undefined) return undefined;
  const shown = raw
    .toString("latin1")
    .replace(/[^ -~]/g, (byte) => `\\x${Buffer.from(byte, "latin1").toString("hex")}`);
  return {
    message: `The name of ${join(folder, shown)} is not encoded in UTF-8.`,
    hint: "Rename it. `convmv -f ENCODING -t utf8 -r --notest FOLDER` converts all names in a folder.",
  };
}
