import Table from "cli-table3";

/** Columns of a table: what each shows of an item, by its title. */
export type Columns<T> = Readonly<Record<string, (item: T) => unknown>>;

const FRAME = [
  ...["top", "top-mid", "top-left", "top-right", "bottom", "bottom-mid", "bottom-left", "bottom-right"],
  ...["left", "left-mid", "mid", "mid-mid", "right", "right-mid", "middle"],
] as const;

/** A table without frames, columns padded. */
export function table<T>(items: Iterable<T>, columns: Columns<T>, { titles = true } = {}): string {
  const grid = new Table({
    head: titles ? Object.keys(columns) : [],
    style: { head: [], border: [], "padding-left": 0, "padding-right": 2 },
    chars: Object.fromEntries(FRAME.map((part) => [part, ""])),
  });
  for (const item of items) grid.push(Object.values(columns).map((show) => String(show(item))));
  return grid.toString().replace(/ +$/gm, "");
}
