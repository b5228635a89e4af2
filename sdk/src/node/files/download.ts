import { createHash } from "node:crypto";
import { constants, open, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { type FileSource, readStoredFile, type StoredFile } from "../../files/stored-file.ts";
import { isLost } from "../../files/stored-output.ts";
import { noteStreamed } from "../garbage.ts";
import { renameWhenFree } from "../rename.ts";
import { cutFile, type TransferOptions } from "./describe.ts";
import { asIncrements } from "./progress.ts";

export type DownloadOptions = FileSource & TransferOptions;

/** The disk writes in the background after so many bytes, so that little is left to wait for at the end. */
const SYNC_BYTES = 128 * 2 ** 20;

function partialOf({ cid, key }: StoredFile, path: string): string {
  const name = createHash("sha256")
    .update(`${cid} ${key} ${basename(path)}`)
    .digest("hex");
  return join(dirname(path), `.conun-${name.slice(0, 16)}.partial`);
}

/**
 * Downloads a file, which appears only when it is complete and verified. What has arrived stays in a hidden file beside it,
 * and the next call continues there.
 *
 * @throws StorageError, and what the file system throws.
 */
export async function downloadFile(file: StoredFile, path: string, options: DownloadOptions): Promise<void> {
  const partial = partialOf(file, path);
  const reached = asIncrements(options.onBytes);
  try {
    const found = await complete(file, partial, options, reached);
    // The part that was already here may be damaged.
    if (found > file.size || (found > 0 && (await cutFile(partial, file, { signal: options.signal })) !== file.cid)) {
      await rm(partial);
      await complete(file, partial, options, reached);
    }
  } catch (error) {
    if (isLost(error)) await rm(partial, { force: true });
    throw error;
  }
  await renameWhenFree(partial, path);
}

/** Writes what a partial file lacks, and returns the size that it had. */
async function complete(
  file: StoredFile,
  partial: string,
  source: FileSource,
  reached: (position: number) => void,
): Promise<number> {
  const handle = await open(partial, constants.O_WRONLY | constants.O_CREAT | constants.O_NOFOLLOW);
  try {
    const found = (await handle.stat()).size;
    let position = Math.min(found, file.size);
    let synced = { position, done: Promise.resolve() };
    reached(position);
    for await (let part of readStoredFile(file, source, position)) {
      noteStreamed(part.length);
      // By position, so that two downloads of one file write the same bytes to the same places.
      while (part.length > 0) {
        const { bytesWritten } = await handle.write(part, 0, part.length, position);
        position += bytesWritten;
        part = part.subarray(bytesWritten);
      }
      reached(position);
      if (position - synced.position < SYNC_BYTES) continue;
      await synced.done;
      synced = { position, done: handle.datasync() };
      synced.done.catch(() => undefined); // thrown when it is awaited
    }
    await synced.done;
    await handle.datasync();
    return found;
  } finally {
    await handle.close();
  }
}
