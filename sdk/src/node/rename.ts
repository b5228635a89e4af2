import { renameSync } from "node:fs";
import { rename } from "node:fs/promises";
import pRetry from "p-retry";

const IN_USE = /^(EACCES|EBUSY|EPERM)$/;
/** These take eight seconds in all. */
const RETRIES = { retries: 10, minTimeout: 10, maxTimeout: 3_000 } as const;
/** The whole thread waits for these, so they are brief. */
const SYNC_RETRIES = { retries: 9, pauseMs: 10 } as const;

/** Whether an error may mean that another program has a file open. Only Windows minds that. */
export const mayBeInUse = (error: unknown): boolean =>
  process.platform === "win32" && IN_USE.test(String((error as NodeJS.ErrnoException | undefined)?.code));

/** Renames a file or folder. On Windows, virus scanners, OneDrive and other readers prevent that for a moment. */
export function renameWhenFree(from: string | Buffer, to: string | Buffer): Promise<void> {
  return pRetry(() => rename(from, to), { ...RETRIES, shouldRetry: ({ error }) => mayBeInUse(error) });
}

/** The synchronous form of {@link renameWhenFree}. */
export function renameSyncWhenFree(from: string, to: string): void {
  for (let retries = 0; ; retries++) {
    try {
      renameSync(from, to);
      return;
    } catch (error) {
      if (retries === SYNC_RETRIES.retries || !mayBeInUse(error)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, SYNC_RETRIES.pauseMs);
    }
  }
}
