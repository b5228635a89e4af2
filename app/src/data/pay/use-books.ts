import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { written } from "./store.ts";

export interface Read<T> {
  readonly data?: T | undefined;
  readonly error?: unknown;
}

/** Reads this browser's books, and again whenever they or `inputs` change. It asks nobody, so it needs no connection. */
export function useBooks<T>(read: () => Promise<T>, inputs: readonly unknown[] = []): Read<T> {
  const known = useSignal<Read<T>>({});
  useEffect(() => {
    let isOver = false;
    const show = (next: Read<T>): void => {
      if (!isOver) known.value = next;
    };
    read().then(
      (data) => show({ data }),
      (error: unknown) => show({ data: known.value.data, error }),
    );
    return () => {
      isOver = true;
    };
  }, [written.value, ...inputs]);
  return known.value;
}

/** Brings books up to date now, every so many milliseconds, and when the connection is back. What fails is tried again then. */
export function useSync(sync: (signal: AbortSignal) => Promise<unknown>, everyMs: number): void {
  const newest = useRef(sync);
  newest.current = sync;
  useEffect(() => {
    const over = new AbortController();
    let isBusy = false;
    const run = async (): Promise<void> => {
      if (isBusy || document.hidden || !navigator.onLine) return;
      isBusy = true;
      await newest.current(over.signal).catch(() => undefined);
      isBusy = false;
    };
    const timer = setInterval(run, everyMs);
    addEventListener("online", run, { signal: over.signal });
    document.addEventListener("visibilitychange", run, { signal: over.signal });
    void run();
    return () => {
      clearInterval(timer);
      over.abort();
    };
  }, [everyMs]);
}
