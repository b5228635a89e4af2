/** How Node lays out what `console` prints. */
const WIDTH = 80;
/** Arrays with more items are printed in columns. */
const FEW = 6;

/** @param indent The columns that enclosing values take. */
export function braces(head: string, items: readonly string[], [open, close]: string, indent: number): string {
  if (items.length === 0) return `${head}${open}${close}`;
  const joined = items.join(", ");
  const fits = joined.length + indent + head.length + 13 <= WIDTH && !joined.includes("\n");
  return fits ? `${head}${open} ${joined} ${close}` : lines(head, items, `${open}${close}`);
}

export const lines = (head: string, items: readonly string[], [open, close]: string): string =>
  `${head}${open}\n  ${items.join(",\n").replaceAll("\n", "\n  ")}\n${close}`;

/** The short items of a long array as rows of aligned columns; undefined if they are not printed so. */
export function inColumns(
  items: readonly string[],
  isNumeric: boolean,
  indent: number,
  isCut: boolean,
): string[] | undefined {
  if (items.length <= FEW) return undefined;
  const total = items.reduce((sum, { length }) => sum + length + 2, 0);
  const widest = Math.max(...items.map(({ length }) => length)) + 2;
  if (3 * widest + indent >= WIDTH || (total / widest <= 5 && widest > 8)) return undefined;
  const biased = Math.max(widest - 3 - Math.sqrt(widest - total / (items.length + Number(isCut))), 1);
  const square = Math.round(Math.sqrt(2.5 * biased * items.length) / biased);
  const columns = Math.min(square, Math.floor((WIDTH - indent) / widest), 12);
  if (columns <= 1) return undefined;
  const widths = Array.from({ length: columns }, (_, column) =>
    Math.max(...items.filter((_, at) => at % columns === column).map(({ length }) => length)),
  );
  return Array.from({ length: Math.ceil(items.length / columns) }, (_, row) => {
    const cells = items.slice(row * columns, (row + 1) * columns).map((item, column) => {
      const width = widths[column] as number;
      return isNumeric ? `${item.padStart(width)}, ` : `${item}, `.padEnd(width + 2);
    });
    return cells.join("").trimEnd().slice(0, -1);
  });
}

/** Rows of cells in a frame, the first as the heading. */
export function framed(rows: readonly (readonly string[])[]): string {
  const [heading = [], ...body] = rows;
  const widths = heading.map((_, column) => rows.reduce((most, row) => Math.max(most, row[column]?.length ?? 0), 0));
  const rule = ([left, middle, right]: string): string =>
    `${left}${widths.map((width) => "─".repeat(width + 2)).join(middle)}${right}`;
  const line = (row: readonly string[]): string =>
    `│ ${widths.map((width, column) => (row[column] ?? "").padEnd(width)).join(" │ ")} │`;
  return [rule("┌┬┐"), line(heading), rule("├┼┤"), ...body.map(line), rule("└┴┘")].join("\n");
}
