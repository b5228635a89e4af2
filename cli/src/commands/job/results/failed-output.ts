/** Keeps the output of a failed task whose result is named after its input, where nothing takes it for a result. */
import { existsSync } from "node:fs";
import { rmdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { StoredFile } from "@conun/sdk/internal/node";
import { contentCid } from "@conun/sdk/storage";
import { splitOutput } from "@conun/vm/pack";
import type { FailedOutput, ResultFiles } from "../record/folder-state.ts";
import { type Layout, layoutOf } from "./layout.ts";
import type { Computed } from "./outcomes.ts";
import { fileCid, inspect, removeUnedited } from "./own-files.ts";
import { hasContent } from "./stored-files.ts";

/** Hidden, so that it never becomes an input. */
const FAILED = ".failed";

export const isFailedFolder = (name: string): boolean => name.replace(/-\d+$/, "") === FAILED;

/**
 * Saves an output in `.failed`, or in `.failed-2` and so on if the user's files are in the way.
 *
 * @param earlier What was saved for the task before. If it is the same output, it stays as it is.
 */
export async function saveFailedOutput(
  out: string,
  input: string,
  { output, stored }: Pick<Computed, "output" | "stored">,
  earlier: FailedOutput | undefined,
  write: (path: string) => Promise<void>,
): Promise<FailedOutput> {
  const layout = await layoutOf<Uint8Array | StoredFile>(join(out, FAILED, input), stored ?? splitOutput(output));
  const files = await cidsOf(layout, earlier && join(out, earlier.name));
  const isSame = earlier !== undefined && isDeepStrictEqual(earlier.files, files);
  if (isSame && (await inspect(join(out, earlier.name), files)).isComplete) return earlier;
  await removeFailedOutput(out, earlier);
  for (let number = 1; ; number++) {
    const folder = number === 1 ? FAILED : `${FAILED}-${number}`;
    const name = `${folder}/${input}`;
    if (existsSync(join(out, folder)) && !(await isFree(join(out, name), files))) continue;
    await write(join(out, name));
    return { name, files: stored === undefined ? files : await cidsOf(layout, join(out, name)) };
  }
}

/**
 * The CIDs of an output's plain files. That of an encrypted file is known only from a local copy, and is empty without one.
 *
 * @param path Where the output may have been saved.
 */
async function cidsOf({ files }: Layout<Uint8Array | StoredFile>, path: string | undefined): Promise<ResultFiles> {
  const cidOf = async (name: string, file: Uint8Array | StoredFile): Promise<string> => {
    if (file instanceof Uint8Array) return contentCid(file);
    if (file.key === undefined) return file.cid;
    return path !== undefined && (await hasContent(join(path, name), file)) ? fileCid(join(path, name), file.size) : "";
  };
  const cids: ResultFiles = [];
  for (const [name, file] of files) cids.push([name, await cidOf(name, file)]);
  return cids;
}

async function isFree(path: string, files: ResultFiles): Promise<boolean> {
  const { edited, folders } = await inspect(path, files);
  return edited.length === 0 && !files.some(([name]) => folders.includes(join(path, name)));
}

/** Removes a saved output unless it was edited, and the folders that this leaves empty. */
export async function removeFailedOutput(out: string, saved: FailedOutput | undefined): Promise<void> {
  if (saved === undefined) return;
  await removeUnedited(join(out, saved.name), saved.files);
  for (let folder = dirname(saved.name); folder !== dirname(folder); folder = dirname(folder))
    await rmdir(join(out, folder)).catch(() => undefined);
}
