import Papa from "papaparse";
import { TableError } from "./error.ts";
import type { TableHead } from "./head.ts";
import { type CsvRecord, csvRecords, linesFrom, type TableLines } from "./records.ts";
import { isUnits, Totals } from "./summaries.ts";

/** Lines of rows that are no work, or may be none. */
export interface SummaryLines {
  /** Left out. */
  readonly units: number[];
  readonly totals: number[];
  /** Called totals, but no sums of the rows above: they are work. */
  readonly doubtful: number[];
  /** The last one, if it has its first cell alone, as a note below a table has: it is work. */
  readonly footnote?: number | undefined;
}

/**
 * The rows of a table that are work, each with a cell for every column.
 *
 * @param all Whether rows of units and totals are work, too.
 * @param onLine Called before each row with the line in which it begins.
 * @returns Once all were read: which were left out, or look as if they should be.
 * @throws TableError, and what reading its lines throws.
 */
export async function* tableRows(
  lines: TableLines,
  head: TableHead,
  all = false,
  onLine?: (line: number) => void,
): AsyncGenerator<readonly string[], SummaryLines> {
  const { names, separator, doubt } = head;
  const [first, ...others] = head.below;
  const below = others.map(({ cells }) => cells);
  const units = !all && first !== undefined && isUnits(first.cells, below) ? [first.line] : [];
  const found: SummaryLines = { units, totals: [], doubtful: [] };
  const totals = new Totals();
  const columns = names.cells.length;
  let last: CsvRecord | undefined;
  for await (const { line, cells } of csvRecords(linesFrom(lines, names.line || (first?.line ?? 1)), separator)) {
    if (line === names.line || line === units[0]) continue;
    if (cells.length > columns) {
      throw new TableError({ kind: "wide", line, cells: cells.length, namesLine: names.line, columns, doubt });
    }
    const verdict = all ? "data" : totals.judge(cells);
    if (verdict !== "data") found[verdict].push(line);
    if (verdict === "totals") continue;
    last = { line, cells };
    onLine?.(line);
    yield names.cells.map((_, column) => cells[column] ?? "");
  }
  if (last === undefined) throw new TableError({ kind: "empty", hasNames: true });
  return { ...found, footnote: last.cells.length === 1 && columns > 2 ? last.line : undefined };
}

/** What a task reads of a row: its cells with commas, whatever the file has between them. */
export const rowText = (cells: readonly string[]): string => Papa.unparse([cells]);
