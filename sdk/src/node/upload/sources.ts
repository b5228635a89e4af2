/** Checks what a program's source files would publish. */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { failure } from "../../errors/failure.ts";
import type { Following } from "../packages/progress.ts";
import { isInside } from "./paths.ts";
import { requireNoSecretFiles, SEARCHED_CODE_BYTES, type SearchedFile, withTarget } from "./secret-files.ts";
import { Selection, type UploadOptions } from "./selection.ts";

/**
 * Refuses likely secrets and excluded files among sources, and names imported files that are links out of the program's folder.
 *
 * @param names Relative to the folder. The first is the one that the user named.
 * @throws ConunError `SECRET_FOUND`, `ARGUMENT_INVALID`.
 */
export async function reviewSources(
  folder: string,
  names: readonly string[],
  options: Following & UploadOptions,
): Promise<void> {
  const { target: root = folder } = await withTarget(folder);
  const selection = new Selection(options);
  const files: SearchedFile[] = [];
  for (const [index, name] of names.entries()) {
    const path = join(folder, name);
    // A pipe can be read only once, and the compiler reports a broken link.
    if ((await stat(path).catch(() => undefined))?.isFile() !== true) continue;
    if (index > 0 && selection.isWithinExcluded(path)) {
      throw failure("ARGUMENT_INVALID", `${path} is excluded, but the program imports it.`, {
        hint: "Remove the import, or take the file out of --exclude-files.",
      });
    }
    const file = await withTarget(path);
    if (index > 0 && isInside(folder, path) && !isInside(root, file.target ?? path)) {
      options.onNotice?.(
        `warning: ${path} leads out of the program's folder, to ${file.target}, which is uploaded with the program`,
      );
    }
    files.push(file);
  }
  await requireNoSecretFiles(files, options, { bytes: SEARCHED_CODE_BYTES });
}
