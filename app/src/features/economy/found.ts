import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";

/** What was found out about a value, or why nothing was. */
export type Found<T> = { readonly data: T } | { readonly error: unknown } | undefined;

/** Milliseconds without a further key before something is asked. */
const PAUSE_MS = 300;

/** Finds something out about what the reader types: once for each key, after a pause. Undefined while it is on its way. */
export function useFound<T>(key: string | undefined, find: (signal: AbortSignal) => Promise<T>): Found<T> {
  const found = useSignal<Found<T>>(undefined);
  useEffect(() => {
    found.value = undefined;
    if (key === undefined) return;
    const over = new AbortController();
    const show = (next: Found<T>): void => {
      if (!over.signal.aborted) found.value = next;
    };
    const timer = setTimeout(() => {
      find(over.signal).then(
        (data) => show({ data }),
        (error: unknown) => show({ error }),
      );
    }, PAUSE_MS);
    return () => {
      clearTimeout(timer);
      over.abort();
    };
  }, [key]);
  return found.value;
}
