import Papa from "papaparse";
import { cliError } from "../../../errors.ts";
import { count } from "../../../output/output.ts";
import { headOf, type TableHead } from "./csv-head.ts";
import { type CsvRecord, csvRecords } from "./csv-records.ts";
import { isUnits, Totals } from "./csv-summaries.ts";
import { excerpt, type Reading, type Text } from "./reading.ts";

export interface TableOptions {
  /** What a task reads of its row: the `cells` alone, those below a `header` with their names, or JSON `objects`. */
  readonly rows?: "cells" | "header" | "objects" | undefined;
  /** The line that names the columns; the first one below the titles. */
  readonly headerLine?: number | undefined;
  /** Whether rows of units and totals are tasks, too. */
  readonly allRows?: boolean | undefined;
}

/** Lines that a note names. */
const NAMED = 5;

/** Lines of rows that are no work, or may be none. */
interface Summaries {
  readonly units: number[];
  readonly totals: number[];
  readonly doubtful: number[];
  /** The last one, if it has its first cell alone, as a note below a table has. */
  readonly footnote?: number | undefined;
}

/**
 * Each row of a table below the one that names the columns is the standard input of a task: with commas, whatever the file has
 * between its cells, or as JSON.
 *
 * @throws CliError USAGE naming line and cause, INPUTS_EMPTY.
 */
export async function readTable(text: Text, options: TableOptions): Promise<Reading> {
  const { rows: form = "cells", headerLine, allRows = false } = options;
  const head = await headOf(text, headerLine);
  const columns = head.names.cells;
  const write = writerOf(form, columns, `${text.name}, line ${head.names.line}`);
  let found: Summaries = { units: [], totals: [], doubtful: [] };
  const rows = async function* (): AsyncGenerator<readonly string[]> {
    found = yield* rowsOf(text, head, allRows);
  };
  const read = async function* (): AsyncGenerator<string> {
    for await (const cells of rows()) yield write(cells);
  };
  const order = `each task reads the cells of a row without their names, in this order: ${excerpt(columns.join(", "))}`;
  return {
    read,
    rows: { columns, separator: head.separator, read: rows },
    notes: () => [
      ...(head.isGuessed ? [guessNote(text, head)] : []),
      ...(options.rows === undefined && columns.length > 1 ? [`${order} (--rows objects gives the names, too)`] : []),
      ...summaryNotes(found),
    ],
    variant: () => [
      ...(form === "cells" ? [] : [form]),
      ...(headerLine !== undefined || head.isGuessed ? [`names ${head.names.line}`] : []),
      ...[...found.units, ...found.totals].map((line) => `without ${line}`),
    ],
  };
}

/** The rows that are work, each with a cell for every column. */
async function* rowsOf(text: Text, head: TableHead, all: boolean): AsyncGenerator<readonly string[], Summaries> {
  const { names, separator, doubt } = head;
  const [first, ...others] = head.below;
  const below = others.map(({ cells }) => cells);
  const units = !all && first !== undefined && isUnits(first.cells, below) ? [first.line] : [];
  const found: Summaries = { units, totals: [], doubtful: [] };
  const totals = new Totals();
  let last: CsvRecord | undefined;
  for await (const { line, cells } of csvRecords(from(text, names.line), separator)) {
    if (line === names.line || line === units[0]) continue;
    if (cells.length > names.cells.length) {
      const named = `line ${names.line} names ${count(names.cells.length, "column")}`;
      const hint =
        doubt === undefined
          ? "One row names all columns; --header-line says which. A cell with a separator in it needs quotes."
          : `The names seem to be in line ${doubt}: give --header-line ${doubt}.`;
      throw cliError("USAGE", `${text.name}, line ${line}: it has ${cells.length} cells, and ${named}.`, { hint });
    }
    const verdict = all ? "data" : totals.judge(cells);
    if (verdict !== "data") found[verdict].push(line);
    if (verdict === "totals") continue;
    last = { line, cells };
    yield names.cells.map((_, column) => cells[column] ?? "");
  }
  if (last === undefined) throw cliError("INPUTS_EMPTY", `${text.name} has no row below the names of its columns.`);
  return { ...found, footnote: last.cells.length === 1 && names.cells.length > 2 ? last.line : undefined };
}

/** A text whose lines above one are empty: titles need not be CSV. */
function from({ name, lines }: Text, first: number): Text {
  const emptied = async function* (): AsyncGenerator<string> {
    let number = 0;
    for await (const line of lines()) yield ++number < first ? "" : line;
  };
  return { name, lines: first === 1 ? lines : emptied };
}

function writerOf(
  form: NonNullable<TableOptions["rows"]>,
  columns: readonly string[],
  where: string,
): (cells: readonly string[]) => string {
  if (form === "cells") return (cells) => Papa.unparse([cells]);
  const twice = columns.find((name, at) => columns.indexOf(name) !== at);
  if (twice !== undefined) {
    const which = twice === "" ? "have no name" : `are called "${excerpt(twice)}"`;
    throw cliError("USAGE", `${where}: two columns ${which}.`, { hint: "Give each column a name of its own." });
  }
  if (form === "header") return (cells) => `${Papa.unparse([columns, cells], { newline: "\n" })}\n`;
  return (cells) => JSON.stringify(Object.fromEntries(columns.map((name, column) => [name, cells[column]])));
}

function guessNote({ name }: Text, { names }: TableHead): string {
  return `${name}: the names of the columns seem to be in line ${names.line}, below a title (--header-line says otherwise)`;
}

function summaryNotes({ units, totals, doubtful, footnote }: Summaries): readonly string[] {
  const linesText = (lines: readonly number[]): string => {
    const more = lines.length > NAMED ? ` and ${lines.length - NAMED} more` : "";
    return `${lines.length === 1 ? "line" : "lines"} ${lines.slice(0, NAMED).join(", ")}${more}`;
  };
  const left = Object.entries({ units, totals }).filter(([, lines]) => lines.length > 0);
  const which = left.map(([what, lines]) => `${what} in ${linesText(lines)}`).join(", ");
  return [
    ...(left.length === 0 ? [] : [`left out: ${which} (--all-rows makes tasks of them)`]),
    ...(doubtful.length === 0
      ? []
      : [`warning: ${linesText(doubtful)}: called a total, but no sum of the rows above, so it is a task`]),
    ...(footnote === undefined ? [] : [`warning: line ${footnote} has one cell only, like a note, and is a task`]),
  ];
}
