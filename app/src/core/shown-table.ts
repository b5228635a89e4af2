import { ResultColumns } from "@conun/sdk/tables";
import type { Content } from "./outputs.ts";

/** Several results as one table. */
export interface ShownTable {
  readonly names: readonly string[];
  /** The rows of each result. */
  readonly rows: readonly (readonly (readonly string[])[])[];
}

/** Undefined unless all results fit the same columns. @param name What columns without a name are called. */
export function shownTable(contents: readonly (Content | undefined)[], name: string): ShownTable | undefined {
  const texts = contents.map((content) => {
    if (content?.kind !== "text") return "";
    return content.isCut ? content.text.slice(0, content.text.lastIndexOf("\n") + 1) : content.text;
  });
  const columns = new ResultColumns({ name });
  for (const text of texts) columns.see(text);
  const rows = texts.map((text) => columns.rowsOf(text));
  return rows.length > 0 && rows.every((one) => one !== undefined) ? { names: columns.names, rows } : undefined;
}
