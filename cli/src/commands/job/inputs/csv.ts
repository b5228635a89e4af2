import type { RowForm, SummaryLines, TableHead, WrittenRecord } from "@conun/sdk/internal";
import { rowText, rowWriter, tableHead, tableRecords } from "@conun/sdk/tables";
import { refuseTable } from "./csv-refusal.ts";
import { excerpt, type Reading, type Text } from "./reading.ts";

export interface TableOptions {
  /** What a task reads of its row: the `cells` alone, those below a `header` with their names, or JSON `objects`. */
  readonly rows?: RowForm | undefined;
  /** The line that names the columns; the first one below the titles. With 0, there is none. */
  readonly headerLine?: number | undefined;
  /** Whether rows of units and totals are tasks, too. Without it, a row that could be either is refused. */
  readonly allRows?: boolean | undefined;
}

/** Whether a table's first row is known to be its header, whatever it looks like. */
export type IsHeader = (cells: readonly string[]) => boolean;

/** Marks rows that are not plain CSV. Releases up to 0.3.0 rewrote those, so their stored tasks must not be reused. */
export const VERBATIM = "verbatim";

/** Lines that a note names. */
const NAMED = 5;

/**
 * Each row of a table below the one that names the columns is the standard input of a task: as it is written, or as JSON.
 *
 * @throws CliError USAGE naming line and cause, INPUTS_EMPTY.
 */
export async function readTable(text: Text, options: TableOptions, isHeader?: IsHeader): Promise<Reading> {
  const { rows: form = "cells", headerLine, allRows } = options;
  // Whoever asks for the columns' names has a header.
  const known = { headerLine, isHeader: form === "cells" ? isHeader : () => true };
  const head = await tableHead(text.lines, known).catch((error: unknown) => refuseTable(text.name, error));
  const hasNames = head.names.line > 0;
  const columns = hasNames ? head.names.cells : head.names.cells.map((_, column) => String(column + 1));
  const write = writerOf(form, head, text);
  let found: SummaryLines = { units: [], totals: [], doubtful: [] };
  let differsFromCsv = false;
  const records = async function* (): AsyncGenerator<WrittenRecord> {
    try {
      found = yield* tableRecords(text.lines, head, allRows);
    } catch (error) {
      refuseTable(text.name, error);
    }
  };
  const rows = async function* (onLine?: (line: number) => void): AsyncGenerator<readonly string[]> {
    for await (const { line, cells } of records()) {
      onLine?.(line);
      yield cells;
    }
  };
  const read = async function* (): AsyncGenerator<string> {
    for await (const record of records()) {
      differsFromCsv ||= record.text !== rowText(record.cells);
      yield write(record);
    }
  };
  return {
    read,
    rows: { columns, separator: head.separator, read: rows },
    notes: () => [
      ...(head.isGuessed ? [guessNote(text, head)] : []),
      ...(options.rows === undefined && hasNames && columns.length > 1 ? [cellsNote(columns)] : []),
      ...summaryNotes(found),
    ],
    variant: () => [
      ...(form === "cells" ? [] : [form]),
      ...(headerLine !== undefined || head.isGuessed ? [`names ${head.names.line}`] : []),
      ...[...found.units, ...found.totals].map((line) => `without ${line}`),
      ...(differsFromCsv && form !== "objects" ? [VERBATIM] : []),
    ],
  };
}

/** What is said of rows that tasks read as cells, where nobody has asked for that. */
export function cellsNote(columns: readonly string[]): string {
  const order = `each task reads the cells of a row without their names, in this order: ${excerpt(columns.join(", "))}`;
  return `${order} (--rows objects or --rows header includes the names)`;
}

function writerOf(form: RowForm, head: TableHead, { name }: Text): (row: WrittenRecord) => string {
  try {
    return rowWriter(form, head);
  } catch (error) {
    return refuseTable(name, error);
  }
}

function guessNote({ name }: Text, { names }: TableHead): string {
  return `${name}: the header seems to be in line ${names.line}, below a title (override with --header-line)`;
}

function summaryNotes({ units, totals, doubtful, footnote }: SummaryLines): readonly string[] {
  const linesText = (lines: readonly number[]): string => {
    const more = lines.length > NAMED ? ` and ${lines.length - NAMED} more` : "";
    return `${lines.length === 1 ? "line" : "lines"} ${lines.slice(0, NAMED).join(", ")}${more}`;
  };
  const left = Object.entries({ units, totals }).filter(([, lines]) => lines.length > 0);
  const which = left.map(([what, lines]) => `${what} in ${linesText(lines)}`).join(", ");
  return [
    ...(left.length === 0 ? [] : [`skipped: ${which} (--all-rows includes them as tasks)`]),
    ...(doubtful.length === 0
      ? []
      : [
          `warning: ${linesText(doubtful)}: labelled as a total but not the sum of the rows above, so it is treated as a task`,
        ]),
    ...(footnote === undefined
      ? []
      : [`warning: line ${footnote} has only one cell and may be a note, but is treated as a task`]),
  ];
}
