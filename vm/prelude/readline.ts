import { readFileSync } from "./files.ts";

type Listener = (line?: string) => void;

/** Lines of standard input, for `for await` and for listeners. */
export function createInterface(): object {
  const lines = (): string[] => {
    const text = readFileSync(0, "utf8") as string;
    const all = text.split(/\r?\n/);
    if (all.at(-1) === "") all.pop();
    return all;
  };
  const listeners: Record<string, Listener[]> = { line: [], close: [] };
  let started = false;
  const close = (): void => {
    for (const listen of listeners.close?.splice(0) ?? []) listen();
  };
  return {
    on(event: string, listener: Listener) {
      listeners[event]?.push(listener);
      if (!started) {
        started = true;
        Promise.resolve().then(() => {
          for (const line of lines()) for (const listen of listeners.line ?? []) listen(line);
          close();
        });
      }
      return this;
    },
    close,
    async *[Symbol.asyncIterator]() {
      yield* lines();
    },
  };
}
