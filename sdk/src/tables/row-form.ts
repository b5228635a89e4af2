/** The forms in which a task can read its row of a table. */
import { TableError } from "./error.ts";
import type { TableHead } from "./head.ts";
import { rowCells, type WrittenRecord } from "./records.ts";

/** The `cells` alone, those below a `header` with their names, or JSON `objects`. */
export type RowForm = "cells" | "header" | "objects";

/** Makes a task's standard input of a row. @throws TableError if the form needs names that the columns lack. */
export function rowWriter(form: RowForm, { names, namesText }: TableHead): (row: WrittenRecord) => string {
  if (form === "cells") return ({ text }) => text;
  const { line, cells: columns } = names;
  if (line === 0) throw new TableError({ kind: "nameless" });
  const name = columns.find((one, at) => columns.indexOf(one) !== at);
  if (name !== undefined) throw new TableError({ kind: "sameNames", line, name });
  if (form === "header") return ({ text }) => `${namesText}\n${text}\n`;
  return ({ cells }) => JSON.stringify(Object.fromEntries(columns.map((one, column) => [one, cells[column]])));
}

/** The cells of the row of which {@link rowWriter} has made an input. */
export function cellsOfInput(
  input: string,
  form: RowForm,
  { columns, separator }: { readonly columns: readonly string[]; readonly separator: string },
): readonly string[] {
  if (form === "cells") return rowCells(input, separator);
  if (form === "objects") {
    const row = JSON.parse(input) as Record<string, string>;
    return columns.map((name) => row[name] ?? "");
  }
  // A quoted name can hold line breaks.
  const headerLines = columns.join("").split("\n").length;
  return rowCells(input.split("\n").slice(headerLines, -1).join("\n"), separator);
}
