/** Downloads the files of a large output. What an interrupted command has fetched is not fetched again. */
import { createHash } from "node:crypto";
import { lstat, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import type { Following } from "@conun/sdk/internal/node";
import {
  describeFile,
  downloadFile,
  isLost,
  mapAtOnce,
  megabytes,
  rawPath,
  renameWhenFree,
  type StoredFile,
  type StoredFolder,
} from "@conun/sdk/internal/node";
import { printableName } from "@conun/vm/internal";
import { cliError } from "../../../errors.ts";
import { makeFolder, writing } from "../../../files.ts";
import type { Layout } from "./layout.ts";

const FILES_AT_ONCE = 8;

const exists = async (path: string): Promise<boolean> =>
  (await lstat(rawPath(path)).catch(() => undefined)) !== undefined;

/** Whether a local file has the content of a stored one. */
export async function hasContent(path: string, { cid, size, key }: StoredFile, signal?: AbortSignal): Promise<boolean> {
  const found = await lstat(rawPath(path)).catch(() => undefined);
  if (found?.isFile() !== true || found.size !== size) return false;
  return (await describeFile(path, { keyOf: key && (async () => key), signal })).cid === cid;
}

/**
 * Writes files of an output. They appear only when all are complete.
 *
 * @throws CliError OUTPUT_EXISTS if another file is in the way; StorageError; as {@link writing}.
 */
export async function writeStored(
  path: string,
  { files, folders }: Layout<StoredFile>,
  { source }: StoredFolder,
  { onProgress, signal }: Following,
): Promise<void> {
  const isInPlace = async (target: string, file: StoredFile): Promise<boolean> => {
    if (!(await exists(target))) return false;
    if (await hasContent(target, file, signal)) return true;
    throw cliError("OUTPUT_EXISTS", `${printableName(target)} already exists with different content.`);
  };
  const missing: { readonly name: string; readonly file: StoredFile; readonly draft: string }[] = [];
  const drafts = join(dirname(path), `.conun-${digestOf(basename(path))}.download`);
  for (const [name, file] of files) {
    const draft = join(drafts, digestOf(JSON.stringify([name, file])));
    if (!(await isInPlace(join(path, name), file))) missing.push({ name, file, draft });
  }
  const total = missing.reduce((sum, { file }) => sum + file.size, 0);
  let done = 0;
  const onBytes = (bytes: number): void => {
    done = Math.min(total, done + bytes);
    onProgress?.(`downloading ${basename(path)}: ${megabytes(done)} of ${megabytes(total)}`, done / (total || 1));
  };
  const failed = new AbortController();
  const options = { ...source, onBytes, signal: AbortSignal.any([failed.signal, ...(signal ? [signal] : [])]) };
  const write = async (): Promise<void> => {
    if (missing.length > 0) await makeFolder(drafts);
    await mapAtOnce(FILES_AT_ONCE, missing, async ({ file, draft }) => {
      if (await exists(draft)) onBytes(file.size);
      else if (!options.signal.aborted)
        await downloadFile(file, draft, options).catch((error: unknown) => failed.abort(error));
    });
    if (isLost(failed.signal.reason)) await rm(drafts, { recursive: true, force: true });
    options.signal.throwIfAborted();
    for (const name of folders) await makeFolder(join(path, name));
    for (const { name, file, draft } of missing) {
      await makeFolder(dirname(join(path, name)));
      if (!(await isInPlace(join(path, name), file))) await renameWhenFree(draft, rawPath(join(path, name)));
    }
    await rm(drafts, { recursive: true, force: true });
  };
  await writing(path, write());
}

const digestOf = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 32);
