import { copyFileSync, statSync, truncateSync } from "node:fs";

export const MAX_LOG_BYTES = 10_000_000;
const EVERY_MS = 60_000;

/**
 * Keeps a log file small until it is disposed of: a large one is copied to `PATH.1` and emptied. Renaming would not work,
 * because the writer keeps the file open.
 */
export function rotateLog(path: string): Disposable {
  const rotate = (): void => {
    try {
      if (statSync(path).size <= MAX_LOG_BYTES) return;
      copyFileSync(path, `${path}.1`);
      truncateSync(path);
    } catch {
      // There is no log yet, or no room for the copy. Neither may stop the worker.
    }
  };
  rotate();
  const timer = setInterval(rotate, EVERY_MS).unref();
  return { [Symbol.dispose]: () => clearInterval(timer) };
}
