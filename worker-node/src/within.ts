import { abortable } from "@conun/sdk/internal";

/** Runs an operation with a time limit. It rejects on time even if the operation ignores its signal. */
export async function within<T>(
  ms: number,
  signal: AbortSignal,
  run: (limited: AbortSignal) => Promise<T>,
): Promise<T> {
  const limit = new AbortController();
  const timer = setTimeout(() => limit.abort(new Error(`It took more than ${ms} ms.`)), ms);
  const limited = AbortSignal.any([signal, limit.signal]);
  try {
    return await abortable(run(limited), limited);
  } finally {
    clearTimeout(timer);
  }
}
