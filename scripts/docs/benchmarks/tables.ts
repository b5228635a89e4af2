import type { Saved, SavedRow } from "../../../bench/lib/report.ts";
import { table } from "../page.ts";
import type { Benchmark, Grid } from "./benchmark.ts";
import { inStandardTerms } from "./wording.ts";

/** All figures of a benchmark: a table of single figures, then its grids. */
export function tablesOf(benchmark: Benchmark, { conditions, rows }: Saved): string[] {
  const left = new Map(rows.map((row) => [row.name, row]));
  const grids = (benchmark.grids ?? []).map((grid) => takeGrid(benchmark, grid, left));
  const singles = inLabelOrder(benchmark, [...left.keys()]).flatMap((name) => left.get(name) ?? []);
  const lines = singles.map((row) => {
    const notes = [
      ...(benchmark.defaults?.includes(row.name) ? ["**default options**"] : []),
      ...(row.note === undefined ? [] : [inStandardTerms(row.note)]),
      ...(row.commit === undefined || row.commit === conditions.commit ? [] : [`commit \`${row.commit}\``]),
    ];
    return [labelOf(benchmark, row.name), quantity(row), notes.join("; ")];
  });
  return [...(lines.length === 0 ? [] : [withoutEmptyColumns(["Figure", "Result", "Notes"], lines)]), ...grids];
}

/** Renders a grid, and removes its figures from `left`. */
function takeGrid(benchmark: Benchmark, grid: Grid, left: Map<string, SavedRow>): string {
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
      .map(quantity);
    return [benchmark.labels[key] ?? grid.describe?.(key) ?? key, ...cells];
  });
  for (const name of keys.flatMap(namesOf)) left.delete(name);
  return `${grid.about}\n\n${table([grid.key, ...Object.keys(grid.columns)], lines)}`;
}

function inLabelOrder({ labels }: Benchmark, names: readonly string[]): string[] {
  return [...Object.keys(labels).filter((name) => names.includes(name)), ...names.filter((name) => !(name in labels))];
}

function labelOf({ title, labels }: Benchmark, name: string): string {
  const label = labels[name];
  if (label === undefined) throw new Error(`${title}: add a label for the row ${name} in scripts/docs/benchmarks`);
  return label;
}

/** A whole number, or three significant digits. Ratios just above 1 get four, since their excess is what matters. */
function digits(value: number): string {
  if (Math.abs(value) >= 100) return value.toLocaleString("en-US", { maximumFractionDigits: 0 });
  return value.toLocaleString("en-US", { maximumSignificantDigits: value > 1 && value < 1.1 ? 4 : 3 });
}

/** Whether a figure is a share of something, which reads best as a percentage. */
const isShare = ({ unit }: SavedRow): boolean => unit.startsWith("of ");

const numberOf = (row: SavedRow): string => (isShare(row) ? `${digits(100 * row.value)} %` : digits(row.value));

const quantity = (row: SavedRow): string => `${numberOf(row)} ${inStandardTerms(row.unit)}`;

function withoutEmptyColumns(columns: readonly string[], lines: readonly (readonly string[])[]): string {
  const used = (cells: readonly string[]): string[] => cells.filter((_, i) => lines.some((line) => line[i] !== ""));
  return table(used(columns), lines.map(used));
}
