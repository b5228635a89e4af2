import { rowText, type SummaryLines, TableError, type TableHead, tableHead, tableRows } from "@conun/sdk/tables";
import Papa from "papaparse";
import { cliError } from "../../../errors.ts";
import { localPath } from "../placeholders/local-files.ts";
import { refuseTable } from "./csv-refusal.ts";
import { excerpt, type Reading, type Text } from "./reading.ts";

export type RowForm = "cells" | "header" | "objects";

export interface TableOptions {
  /** What a task reads of its row: the `cells` alone, those below a `header` with their names, or JSON `objects`. */
  readonly rows?: RowForm | undefined;
  /** The line that names the columns; the first one below the titles. With 0, there is none. */
  readonly headerLine?: number | undefined;
  /** Whether rows of units and totals are tasks, too. */
  readonly allRows?: boolean | undefined;
}

/** Whether a table's first row is known to be its header, whatever it looks like. */
export type IsHeader = (cells: readonly string[]) => boolean;

/** Lines that a note names. */
const NAMED = 5;

/**
 * Each row of a table below the one that names the columns is the standard input of a task: with commas, whatever the file has
 * between its cells, or as JSON.
 *
 * @throws CliError USAGE naming line and cause, INPUTS_EMPTY.
 */
export async function readTable(text: Text, options: TableOptions, isHeader?: IsHeader): Promise<Reading> {
  const { rows: form = "cells", headerLine, allRows = false } = options;
  if (headerLine === 0 && form !== "cells") {
    throw cliError("USAGE", `--rows ${form} needs column names, but --header-line 0 says that there are none.`, {
      hint: "Add a header to the table, or use --rows cells.",
    });
  }
  // Whoever asks for the columns' names has a header.
  const head = await headOf(text, headerLine, form === "cells" ? isHeader : () => true);
  const hasNames = head.names.line > 0;
  const columns = hasNames ? head.names.cells : head.names.cells.map((_, column) => String(column + 1));
  const write = writerOf(form, columns, `${text.name}, line ${head.names.line}`);
  let found: SummaryLines = { units: [], totals: [], doubtful: [] };
  const rows = async function* (onLine?: (line: number) => void): AsyncGenerator<readonly string[]> {
    try {
      found = yield* tableRows(text.lines, head, allRows, onLine);
    } catch (error) {
      refuseTable(text.name, error);
    }
  };
  const read = async function* (): AsyncGenerator<string> {
    for await (const cells of rows()) yield write(cells);
  };
  return {
    read,
    rows: { columns, separator: head.separator, read: rows },
    notes: () => [
      ...(head.isGuessed ? [guessNote(text, head)] : []),
      ...(head.isAssumed ? [assumedNote(text, head)] : []),
      ...(options.rows === undefined && hasNames && columns.length > 1 ? [cellsNote(columns)] : []),
      ...summaryNotes(found),
    ],
    variant: () => [
      ...(form === "cells" ? [] : [form]),
      ...(headerLine !== undefined || head.isGuessed ? [`names ${head.names.line}`] : []),
      ...[...found.units, ...found.totals].map((line) => `without ${line}`),
    ],
  };
}

async function headOf(text: Text, headerLine: number | undefined, isHeader: IsHeader | undefined): Promise<TableHead> {
  const head = await tableHead(text.lines, { headerLine, isHeader }).catch((error: unknown) =>
    refuseTable(text.name, error),
  );
  if (!head.isAssumed || head.below.length === 0) return head;
  // Names of folders look like any other words.
  const isLocal = (cell: string | undefined): boolean => localPath(text.folder, cell ?? "") !== undefined;
  const { line, cells } = head.names;
  const cell = cells.find((name, column) => isLocal(name) && head.below.every((row) => isLocal(row.cells[column])));
  return cell === undefined ? head : refuseTable(text.name, new TableError({ kind: "numbers", line, cell }));
}

function assumedNote({ name }: Text, { names: { line, cells } }: TableHead): string {
  const choice = `--header-line 0 makes it a task, --header-line ${line} hides this`;
  return `warning: ${name}: line ${line} is taken as the header, so it is no task: ${excerpt(rowText(cells))} (${choice})`;
}

/** What is said of rows that tasks read as cells, where nobody has asked for that. */
export function cellsNote(columns: readonly string[]): string {
  const order = `each task reads the cells of a row without their names, in this order: ${excerpt(columns.join(", "))}`;
  return `${order} (--rows objects or --rows header includes the names)`;
}

function writerOf(form: RowForm, columns: readonly string[], where: string): (cells: readonly string[]) => string {
  if (form === "cells") return rowText;
  const twice = columns.find((name, at) => columns.indexOf(name) !== at);
  if (twice !== undefined) {
    const which = twice === "" ? "have no name" : `are called "${excerpt(twice)}"`;
    throw cliError("USAGE", `${where}: two columns ${which}.`, { hint: "Give each column a unique name." });
  }
  if (form === "header") return (cells) => `${Papa.unparse([columns, cells], { newline: "\n" })}\n`;
  return (cells) => JSON.stringify(Object.fromEntries(columns.map((name, column) => [name, cells[column]])));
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
