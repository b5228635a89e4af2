import Papa from "papaparse";
import { TableError } from "./error.ts";
import type { TableHead } from "./head.ts";
import { type CsvRecord, csvRecords, linesFrom, type TableLines, valuesOf, type WrittenRecord } from "./records.ts";
import { judgeUnits, Totals } from "./summaries.ts";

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
 * The rows of a table that are work, each as it is written and with a cell for every column.
 *
 * @param all Whether rows that look like units or totals are work, too. If it is left out, those that cannot be data are
 * skipped, and the others are refused.
 * @returns Once all were read: which were left out, or look as if they should be.
 * @throws TableError, and what reading its lines throws.
 */
export async function* tableRecords(
  lines: TableLines,
  head: TableHead,
  all?: boolean,
): AsyncGenerator<WrittenRecord, SummaryLines> {
  const { names, separator, doubt } = head;
  const [first, ...others] = head.below;
  const below = others.map(({ cells }) => cells);
  const units = all || first === undefined ? "data" : judgeUnits(first.cells, below);
  const found: SummaryLines = { units: [], totals: [], doubtful: [] };
  const totals = new Totals();
  const columns = names.cells.length;
  let last: CsvRecord | undefined;
  for await (const record of csvRecords(linesFrom(lines, names.line || (first?.line ?? 1)), separator)) {
    const { line, cells, text } = record;
    if (line === names.line) continue;
    const mayBe = line === first?.line && units !== "data" ? "units" : "totals";
    if (mayBe !== "units" && cells.length > columns) {
      throw new TableError({ kind: "wide", line, cells: cells.length, namesLine: names.line, columns, doubt });
    }
    const verdict = all || mayBe === "units" ? units : totals.judge(cells);
    if (verdict === "unclear" && all === undefined) throw new TableError({ kind: "unclearRow", line, text, mayBe });
    if (verdict === "summary" || verdict === "unclear") {
      found[mayBe].push(line);
      continue;
    }
    if (verdict === "doubtful") found.doubtful.push(line);
    last = record;
    const values = valuesOf(record, separator);
    yield { line, text, cells: names.cells.map((_, column) => values[column] ?? "") };
  }
  if (last === undefined) throw new TableError({ kind: "empty", hasNames: true });
  return { ...found, footnote: last.cells.length === 1 && columns > 2 ? last.line : undefined };
}

/**
 * The cells of the rows that {@link tableRecords} gives.
 *
 * @param onLine Called before each row with the line in which it begins.
 */
export async function* tableRows(
  lines: TableLines,
  head: TableHead,
  all?: boolean,
  onLine?: (line: number) => void,
): AsyncGenerator<readonly string[], SummaryLines> {
  let found: SummaryLines = { units: [], totals: [], doubtful: [] };
  const records = async function* (): AsyncGenerator<WrittenRecord> {
    found = yield* tableRecords(lines, head, all);
  };
  for await (const { line, cells } of records()) {
    onLine?.(line);
    yield cells;
  }
  return found;
}

/** Some cells as one row of CSV, with commas between them. */
export const rowText = (cells: readonly string[]): string => Papa.unparse([cells]);
