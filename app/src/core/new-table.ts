import { rowText, type SummaryLines, TableError, type TableHead, tableHead, tableRows } from "@conun/sdk/tables";
import type { TableWishes } from "./new-draft.ts";
import { linesOf } from "./new-lines.ts";

type Table = TableWishes & { readonly text: string | Blob };

/** How a table was understood. */
export interface TableNotes extends SummaryLines {
  /** The line that names the columns; 0 where none does. */
  readonly namesLine: number;
  /** Whether titles above it were left out unasked. */
  readonly hasTitles: boolean;
  /** Whether that line is the header only by default: it could as well be a task. */
  readonly isAssumed: boolean;
}

const headOf = ({ text, headerLine }: Table): Promise<TableHead> =>
  tableHead(() => linesOf(text), { headerLine, mayBeNameless: true });

/**
 * The rows of a table that are work, as their tasks read them; none while it is still empty.
 *
 * @param onRead Hears how it was understood, once all of it was read.
 * @throws TableError, NoText.
 */
export async function* rowsOf(table: Table, onRead?: (notes: TableNotes) => void): AsyncGenerator<string> {
  const rows = async function* (): AsyncGenerator<readonly string[]> {
    const head = await headOf(table);
    const found = yield* tableRows(() => linesOf(table.text), head, table.allRows);
    onRead?.({ ...found, namesLine: head.names.line, hasTitles: head.isGuessed, isAssumed: head.isAssumed === true });
  };
  try {
    for await (const cells of rows()) yield rowText(cells);
  } catch (error) {
    if (!(error instanceof TableError && error.problem.kind === "empty")) throw error;
  }
}

/** What a table calls its columns; nothing if it has no header. */
export async function columnNamesOf(table: Table): Promise<readonly string[]> {
  const { names } = await headOf(table);
  return names.line === 0 ? [] : names.cells;
}
