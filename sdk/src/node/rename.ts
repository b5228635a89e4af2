import { rename } from "node:fs/promises";
import pRetry from "p-retry";

const IN_USE = /^(EACCES|EBUSY|EPERM)$/;
/** These take eight seconds in all. */
const RETRIES = { retries: 10, minTimeout: 10, maxTimeout: 3_000 } as const;

/** Whether an error may mean that another program has a file open. Only Windows minds that. */
export const mayBeInUse = (error: unknown): boolean =>
  process.platform === "win32" && IN_USE.test(String((error as NodeJS.ErrnoException | undefined)?.code));

/** Renames a file or folder. On Windows, virus scanners, OneDrive and other readers prevent that for a moment. */
export function renameWhenFree(from: string | Buffer, to: string | Buffer): Promise<void> {
  return pRetry(() => rename(from, to), { ...RETRIES, shouldRetry: ({ error }) => mayBeInUse(error) });
}
