/** Tells the files that a command wrote from those that the user edited or added. */
import { lstat, readdir, readFile, rm, rmdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { describeFile, rawPath, type StoredFile } from "@conun/sdk/internal/node";
import { contentCid } from "@conun/sdk/storage";
import { decodeName } from "@conun/vm/internal";
import { cliError } from "../../../errors.ts";
import { writing } from "../../../files.ts";
import { listed } from "../inputs/reading.ts";
import type { ResultFiles } from "../record/folder-state.ts";
import type { Layout } from "./layout.ts";
import { hasContent } from "./stored-files.ts";

/** Larger files are streamed, and not read again while their size and times stay the same. */
const SMALL_BYTES = 2 ** 20;
/** What an interrupted download or the Finder leaves behind. */
const DISPOSABLE = /^(\.conun-[0-9a-z]+\.\w+|\.DS_Store)$/;

export interface Inspection {
  /** Paths that the user edited or added. */
  readonly edited: readonly string[];
  /** All other files, and the folders, innermost first. */
  readonly own: readonly string[];
  readonly folders: readonly string[];
  /** Whether no file of the result is missing. */
  readonly isComplete: boolean;
}

export async function fileCid(path: string, size: number, signal?: AbortSignal): Promise<string> {
  return size <= SMALL_BYTES ? contentCid(await readFile(rawPath(path))) : (await describeFile(path, { signal })).cid;
}

/**
 * The CIDs of an output's plain files. That of an encrypted file is known only from a local copy, and is empty without one.
 *
 * @param path Where the output may have been saved.
 */
export async function cidsOf(
  { files }: Layout<Uint8Array | StoredFile>,
  path: string | undefined,
): Promise<ResultFiles> {
  const cidOf = async (name: string, file: Uint8Array | StoredFile): Promise<string> => {
    if (file instanceof Uint8Array) return contentCid(file);
    if (file.key === undefined) return file.cid;
    return path !== undefined && (await hasContent(join(path, name), file)) ? fileCid(join(path, name), file.size) : "";
  };
  const cids: ResultFiles = [];
  for (const [name, file] of files) cids.push([name, await cidOf(name, file)]);
  return cids;
}

/** Compares a result's file or folder with what was written there. Links are not followed. */
export async function inspect(root: string, files: ResultFiles = [], signal?: AbortSignal): Promise<Inspection> {
  const missing = new Map(files.map(([name, cid]) => [join(root, name), cid]));
  const edited: string[] = [];
  const own: string[] = [];
  const folders: string[] = [];
  const visit = async (path: string): Promise<void> => {
    signal?.throwIfAborted();
    const found = await lstat(rawPath(path)).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "ENOENT") edited.push(path);
    });
    if (found === undefined) return;
    if (found.isDirectory()) {
      for (const name of await readdir(rawPath(path), "buffer")) await visit(join(path, decodeName(name)));
      folders.push(path);
      return;
    }
    const expected = missing.get(path);
    if (expected === undefined) {
      (DISPOSABLE.test(basename(path)) ? own : edited).push(path);
      return;
    }
    const isSame = found.isFile() && (await fileCid(path, found.size, signal)) === expected;
    // Results are not flushed, so a power failure can leave them empty.
    const isLost = !isSame && found.isFile() && found.size === 0;
    (isSame || isLost ? own : edited).push(path);
    if (!isLost) missing.delete(path);
  };
  await writing(root, visit(root));
  return { edited, own, folders, isComplete: missing.size === 0 && files.length + folders.length > 0 };
}

/** @throws CliError OUTPUT_EXISTS if there are such paths. */
export function refuseEdited(paths: readonly string[]): void {
  if (paths.length === 0) return;
  throw cliError("OUTPUT_EXISTS", `New results would replace files that were edited or added: ${listed(paths)}.`, {
    hint: "They do not hold the current results. Move them away and repeat the command, or choose another folder with --out.",
  });
}

/** Removes results, or none of them if one was edited. Throws as {@link refuseEdited}. */
export async function removeResults(results: readonly Inspection[]): Promise<void> {
  refuseEdited(results.flatMap(({ edited }) => edited));
  for (const { own, folders } of results) {
    for (const path of own) await writing(path, rm(rawPath(path), { force: true }));
    // A folder stays if a file has appeared in it since.
    for (const path of folders) await rmdir(rawPath(path)).catch(() => undefined);
  }
}
