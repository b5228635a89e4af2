import { rename } from "node:fs/promises";
import { sleep } from "../abort.ts";

const IN_USE = /^(EACCES|EBUSY|EPERM)$/;
/** Milliseconds before each retry. */
const PAUSES_MS = [10, 30, 100, 300, 600, 1_000, 2_000, 4_000];

/** Whether an error may mean that another program has a file open. Only Windows minds that. */
export const mayBeInUse = (error: unknown): boolean =>
  process.platform === "win32" && IN_USE.test(String((error as NodeJS.ErrnoException | undefined)?.code));

/** Renames a file or folder. On Windows, virus scanners, OneDrive and other readers prevent that for a moment. */
export async function renameWhenFree(from: string | Buffer, to: string | Buffer): Promise<void> {
  for (const pause of PAUSES_MS) {
    try {
      return await rename(from, to);
    } catch (error) {
      if (!mayBeInUse(error)) throw error;
      await sleep(pause);
    }
  }
  await rename(from, to);
}
