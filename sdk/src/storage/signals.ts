import { StorageError, storageError } from "./errors.ts";

/** Milliseconds of a call, and the largest content that is read, unless the caller says otherwise. */
export const DEFAULT_TIMEOUT = 60_000;
export const DEFAULT_MAX_BYTES: number = 64 * 2 ** 20;
/** Largest program that is stored or fetched unless the caller says otherwise. */
export const MAX_PROGRAM_BYTES: number = 640 * 2 ** 20;

/** The StorageError in an error or behind it, if there is one. */
export function storageErrorIn(error: unknown): StorageError | undefined {
  if (error instanceof AggregateError) return error.errors.map(storageErrorIn).find((inner) => inner !== undefined);
  for (let current = error; current instanceof Error; current = current.cause) {
    if (current instanceof StorageError) return current;
  }
  return undefined;
}

/** The innermost message of an error, where fetch and libp2p hide what happened. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if (error instanceof AggregateError && error.errors.length > 0) return reasonOf(error.errors[0]);
  if (error.cause instanceof Error) return reasonOf(error.cause);
  return error.message.replace(/\.+$/, "") || error.name;
}

/**
 * Runs `work`, and ends it after `timeout` milliseconds or when `signal` fires. The work may `restart` that time.
 *
 * @throws The caller's own reason if its signal fired; StorageError `STORAGE_TIMEOUT` if time ran out, those of the work as
 * they are, and anything else as `STORAGE_UNREACHABLE`.
 */
export async function within<T>(
  what: string,
  timeout: number,
  signal: AbortSignal | undefined,
  work: (signal: AbortSignal, restart: () => void) => Promise<T>,
): Promise<T> {
  signal?.throwIfAborted();
  const timer = new AbortController();
  const start = () => setTimeout(() => timer.abort(new DOMException("Time is over", "TimeoutError")), timeout);
  let handle = start();
  const restart = (): void => {
    clearTimeout(handle);
    handle = start();
  };
  try {
    return await work(signal === undefined ? timer.signal : AbortSignal.any([signal, timer.signal]), restart);
  } catch (error) {
    signal?.throwIfAborted();
    if (error instanceof StorageError) throw error;
    if (!timer.signal.aborted) throw storageError("STORAGE_UNREACHABLE", `${what}: ${reasonOf(error)}.`, error);
    throw storageError("STORAGE_TIMEOUT", `${what}: no answer within ${timeout} ms.`, error);
  } finally {
    clearTimeout(handle);
  }
}
