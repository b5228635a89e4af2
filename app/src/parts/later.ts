import { useSignal } from "@preact/signals";

/** Code that is loaded when somebody wants it. */
export interface Later<T> {
  readonly loaded: T | undefined;
  readonly error: unknown;
  readonly load: () => void;
}

export function useLater<T>(get: () => Promise<T>): Later<T> {
  const known = useSignal<{ readonly loaded?: T; readonly error?: unknown }>({});
  const load = (): void => {
    get().then(
      (loaded) => (known.value = { loaded }),
      (error: unknown) => (known.value = { error }),
    );
  };
  return { loaded: known.value.loaded, error: known.value.error, load };
}
