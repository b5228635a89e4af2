import type { RowForm, SummaryLines, TableHead, WrittenRecord } from "@conun/sdk/internal";
import { rowWriter, TableError, tableHead, tableRecords } from "@conun/sdk/tables";
import type { TableWishes } from "./new-draft.ts";
import { linesOf } from "./new-lines.ts";

type Table = TableWishes & { readonly text: string | Blob };

/** How a table was understood. */
export interface TableNotes extends SummaryLines {
  /** The line that names the columns; 0 where none does. */
  readonly namesLine: number;
  /** Whether titles above it were left out unasked. */
  readonly hasTitles: boolean;
  /** How tasks read their rows, if that was chosen or found. */
  readonly form: RowForm | undefined;
}

const headOf = ({ text, headerLine, rows = "cells" }: Table): Promise<TableHead> =>
  // Whoever asks for the columns' names has a header.
  tableHead(() => linesOf(text), { headerLine, mayBeNameless: true, isHeader: () => rows !== "cells" });

/**
 * The rows of a table that are work, as their tasks read them; none while it is still empty.
 *
 * @param onRead Hears how it was understood, once all of it was read.
 * @throws TableError, NoText.
 */
export async function* rowsOf(table: Table, onRead?: (notes: TableNotes) => void): AsyncGenerator<string> {
  const rows = async function* (head: TableHead): AsyncGenerator<WrittenRecord> {
    const found = yield* tableRecords(() => linesOf(table.text), head, table.allRows);
    onRead?.({ ...found, namesLine: head.names.line, hasTitles: head.isGuessed, form: table.rows });
  };
  try {
    const head = await headOf(table);
    const write = rowWriter(table.rows ?? "cells", head);
    for await (const record of rows(head)) yield write(record);
  } catch (error) {
    if (!(error instanceof TableError && error.problem.kind === "empty")) throw error;
  }
}

/** What a table calls its columns, which is nothing if it has no header, and what stands between them. */
export async function columnsOf(table: Table): Promise<{ columns: readonly string[]; separator: string }> {
  const { names, separator } = await headOf(table);
  return { columns: names.line === 0 ? [] : names.cells, separator };
}
