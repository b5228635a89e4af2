const PREFIX = "conun.";

/** The one memory that is looked at before any page is: while there are objections, their games are played. */
export const OBJECTIONS = "objections";

/** Small settings of this browser. Where it keeps none (a private window, a test in Node) they last as long as the page. */
const fallback = new Map<string, string>();

const store = (): Storage | undefined => {
  try {
    return globalThis.localStorage;
  } catch {
    return undefined;
  }
};

export const remembered = {
  get(name: string): string | undefined {
    return fallback.get(name) ?? store()?.getItem(PREFIX + name) ?? undefined;
  },
  set(name: string, value: string): void {
    fallback.set(name, value);
    try {
      localStorage.setItem(PREFIX + name, value);
      fallback.delete(name);
    } catch {
      // It lasts as long as the page.
    }
  },
} as const;
