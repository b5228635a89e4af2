import { signal } from "@preact/signals";

/** Where the reader is: what stands behind `#`, so that the app works below any path of any server. */
export interface Place {
  /** `/job/0x…`, always with a slash in front. */
  readonly path: string;
  readonly query: URLSearchParams;
}

const read = (): Place => {
  const [path = "", query = ""] = globalThis.location?.hash.slice(1).split("?") ?? [];
  return { path: path.startsWith("/") ? path : "/", query: new URLSearchParams(query) };
};

export const place = signal<Place>(read());

if (typeof addEventListener !== "undefined")
  addEventListener("hashchange", () => {
    place.value = read();
  });

/** The address of a place in the app, for links: `href("/jobs", { by: "0x…" })`. */
export function href(path: string, query: Readonly<Record<string, string | undefined>> = {}): string {
  const set = Object.entries(query).filter((entry): entry is [string, string] => (entry[1] ?? "") !== "");
  return `#${path}${set.length === 0 ? "" : `?${new URLSearchParams(set)}`}`;
}

/** Goes there. `replace` leaves no step to go back to: for filters, and for places that only lead on. */
export function go(path: string, query: Readonly<Record<string, string | undefined>> = {}, replace = false): void {
  const target = href(path, query);
  if (!replace) location.hash = target;
  else {
    history.replaceState(null, "", target);
    place.value = read();
  }
}
