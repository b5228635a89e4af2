/** Keeps the output of a failed task whose result is named after its input, where nothing takes it for a result. */
import { existsSync } from "node:fs";
import { rmdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { StoredFile } from "@conun/sdk/internal/node";
import { splitOutput } from "@conun/vm/internal/pack";
import type { FailedOutput, ResultFiles } from "../record/folder-state.ts";
import type { Keep } from "./earlier.ts";
import { layoutOf } from "./layout.ts";
import type { Computed } from "./outcomes.ts";
import { cidsOf, inspect } from "./own-files.ts";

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
  keep: Keep,
): Promise<FailedOutput> {
  const layout = await layoutOf<Uint8Array | StoredFile>(join(out, FAILED, input), stored ?? splitOutput(output));
  const files = await cidsOf(layout, earlier && join(out, earlier.name));
  const isSame = earlier !== undefined && isDeepStrictEqual(earlier.files, files);
  if (isSame && (await inspect(join(out, earlier.name), files)).isComplete) return earlier;
  if (!isSame) await clearFailedOutput(out, earlier, keep);
  for (let number = 1; ; number++) {
    const folder = number === 1 ? FAILED : `${FAILED}-${number}`;
    const name = `${folder}/${input}`;
    if (existsSync(join(out, folder)) && !(await isFree(join(out, name), files))) continue;
    await write(join(out, name));
    return { name, files: stored === undefined ? files : await cidsOf(layout, join(out, name)) };
  }
}

async function isFree(path: string, files: ResultFiles): Promise<boolean> {
  const { edited, folders } = await inspect(path, files);
  return edited.length === 0 && !files.some(([name]) => folders.includes(join(path, name)));
}

/** Moves a saved output aside, unless it was edited. */
export async function clearFailedOutput(out: string, saved: FailedOutput | undefined, keep: Keep): Promise<void> {
  if (saved === undefined) return;
  const path = join(out, saved.name);
  if ((await inspect(path, saved.files)).edited.length === 0) await keep(path);
  await removeEmptyFolders(out, saved);
}

/** Removes the folders that a saved output has left empty. */
export async function removeEmptyFolders(out: string, { name }: FailedOutput): Promise<void> {
  for (let folder = dirname(name); folder !== dirname(folder); folder = dirname(folder))
    await rmdir(join(out, folder)).catch(() => undefined);
}
