import { rename, writeFile } from "node:fs/promises";
import { type FileSource, readStoredFile, type StoredFile } from "../../files/stored-file.ts";
import { temporaryBeside } from "../atomic.ts";

export interface DownloadOptions extends FileSource {
  /** Called with increments, which add up to the size of the content. */
  readonly onBytes?: ((bytes: number) => void) | undefined;
}

/** Downloads a file, which appears only when it is complete and verified. */
export async function downloadFile(file: StoredFile, path: string, options: DownloadOptions): Promise<void> {
  const partial = temporaryBeside(path);
  await writeFile(partial, readStoredFile(file, options));
  options.onBytes?.(file.size);
  await rename(partial, path);
}
