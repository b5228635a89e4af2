import { table } from "../page.ts";
import type { Benchmark, Grid } from "./benchmark.ts";
import type { Figure, Results } from "./results.ts";
import { inStandardTerms } from "./wording.ts";

/** All current figures of a benchmark: a table of single figures, then its grids. */
export function tablesOf(benchmark: Benchmark, { conditions, rows }: Results): string[] {
  const left = new Map(rows.filter(({ name }) => !benchmark.outdated?.test(name)).map((row) => [row.name, row]));
  const grids = (benchmark.grids ?? []).map((grid) => takeGrid(benchmark, grid, left));
  const singles = inLabelOrder(benchmark, [...left.keys()]).flatMap((name) => left.get(name) ?? []);
  const lines = singles.map((row) => {
    const notes = [
      ...(benchmark.defaults?.includes(row.name) ? ["**default options**"] : []),
      ...(row.note === undefined ? [] : [inStandardTerms(row.note)]),
      ...(row.date === undefined || row.date === conditions.date ? [] : [`measured ${row.date}`]),
    ];
    return [labelOf(benchmark, row.name), quantity(row), goalOf(benchmark, row), notes.join("; ")];
  });
  return [...(lines.length === 0 ? [] : [withoutEmptyColumns(["Figure", "Result", "Goal", "Notes"], lines)]), ...grids];
}

/** Renders a grid, and removes its figures from `left`. */
function takeGrid(benchmark: Benchmark, grid: Grid, left: Map<string, Figure>): string {
  const patterns = Object.values(grid.columns);
  const [prefix = "", suffix = ""] = patterns[0]?.split("*") ?? [];
  const namesOf = (key: string): string[] => patterns.map((pattern) => pattern.replace("*", key));
  const keys = [...left.keys()]
    .filter((name) => name.startsWith(prefix) && name.endsWith(suffix))
    .map((name) => name.slice(prefix.length, name.length - suffix.length))
    .filter((key) => (grid.keys?.test(key) ?? true) && namesOf(key).every((name) => left.has(name)));
  const lines = inLabelOrder(benchmark, keys).map((key) => {
    const cells = namesOf(key)
      .flatMap((name) => left.get(name) ?? [])
      .map((row) => (row.goal === null ? quantity(row) : `${quantity(row)}<br>goal ${goalOf(benchmark, row)}`));
    return [labelOf(benchmark, key), ...cells];
  });
  for (const name of keys.flatMap(namesOf)) left.delete(name);
  return `${grid.about}\n\n${table([grid.key, ...Object.keys(grid.columns)], lines)}`;
}

function inLabelOrder({ labels }: Benchmark, names: readonly string[]): string[] {
  return [...Object.keys(labels).filter((name) => names.includes(name)), ...names.filter((name) => !(name in labels))];
}

const labelOf = ({ labels }: Benchmark, name: string): string =>
  name in labels ? `${labels[name]} (\`${name}\`)` : `\`${name}\``;

/** A whole number, or three significant digits. Ratios just above 1 get four, since their excess is what matters. */
function digits(value: number): string {
  if (Math.abs(value) >= 100) return value.toLocaleString("en-US", { maximumFractionDigits: 0 });
  return value.toLocaleString("en-US", { maximumSignificantDigits: value > 1 && value < 1.1 ? 4 : 3 });
}

/** Whether a figure is a share of something, which reads best as a percentage. */
const isShare = ({ unit }: Figure): boolean => unit.startsWith("of ");

const numberOf = (row: Figure, value: number): string => (isShare(row) ? `${digits(100 * value)} %` : digits(value));

const quantity = (row: Figure): string => `${numberOf(row, row.value)} ${inStandardTerms(row.unit)}`;

function goalOf({ atLeast = [] }: Benchmark, row: Figure): string {
  if (row.goal === null) return "";
  const isMinimum = atLeast.includes(row.name);
  const isMet = isMinimum ? row.value >= row.goal : row.value <= row.goal;
  return `${isMinimum ? "≥" : "≤"} ${numberOf(row, row.goal)}${isMet ? "" : " (missed)"}`;
}

function withoutEmptyColumns(columns: readonly string[], lines: readonly (readonly string[])[]): string {
  const used = (cells: readonly string[]): string[] => cells.filter((_, i) => lines.some((line) => line[i] !== ""));
  return table(used(columns), lines.map(used));
}
