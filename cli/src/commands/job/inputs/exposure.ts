/** Checks which files the inputs of a job would publish. */
import { open, realpath } from "node:fs/promises";
import { dirname, join } from "node:path";
import { isInside, requireNoSecretFiles, SEARCHED_INPUT_FILES, type UploadOptions } from "@conun/sdk/internal/node";
import { SCANNED_BYTES } from "@conun/sdk/node";
import type { Listing } from "./listing.ts";
import { placeOf, unreadable } from "./place.ts";
import { LISTED, listed } from "./reading.ts";

/**
 * Refuses likely secrets in a folder of inputs, and returns the warning about its links to files outside it.
 *
 * @throws ConunError SECRET_FOUND, FILES_UNREADABLE; the signal's reason.
 */
export async function reviewFolder(
  folder: string,
  { names, outside }: Listing,
  options: UploadOptions & { readonly signal?: AbortSignal | undefined },
): Promise<readonly string[]> {
  const place = await placeOf(folder);
  const files = names.map((name) => ({ path: join(place, name), target: outside.get(name) }));
  await requireNoSecretFiles(files, options, { files: SEARCHED_INPUT_FILES });
  return outside.size === 0 ? [] : [linksWarning(folder, outside)];
}

/** Beyond the first links it names the folders of their targets. */
function linksWarning(folder: string, outside: Listing["outside"]): string {
  const links = listed([...outside].map(([name, target]) => `${join(folder, name)} -> ${target}`));
  const others = new Set([...outside.values()].slice(LISTED).map((target) => dirname(target)));
  const where = others.size === 0 ? "" : `, which lead into ${listed([...others])}`;
  return `warning: files outside ${folder} are uploaded through links: ${links}${where}`;
}

/** The warning about files outside both `folder` and the current one that a table or a list names. It may be a stranger's. */
export async function namedFileWarnings(
  paths: readonly string[],
  folder: string,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const roots = await Promise.all([folder, "."].map((root) => realpath(root)));
  const outside = new Set<string>();
  for (const path of paths) {
    signal?.throwIfAborted();
    const target = await realpath(path);
    if (!roots.some((root) => isInside(root, target))) outside.add(dirname(target));
  }
  const elsewhere = `warning: the inputs name files in other folders, which are uploaded: ${listed([...outside])}`;
  return outside.size === 0 ? [] : [elsewhere];
}

export async function headOf(path: string, name = path): Promise<Uint8Array> {
  try {
    await using file = await open(path);
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(SCANNED_BYTES));
    return buffer.subarray(0, bytesRead);
  } catch (cause) {
    throw unreadable("file", name, cause);
  }
}
