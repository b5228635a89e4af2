import { csvLine } from "@conun/sdk/tables";

/** A cell: what is text stays text, whoever wrote it. */
export type Cell = string | number | undefined;

/** Tells Excel that what follows is UTF-8: without it Korean is garbled. */
const MARK = "\uFEFF";

/** A table as a file that every spreadsheet opens. */
export const csv = (rows: readonly (readonly Cell[])[]): string =>
  `${MARK}${rows.map((row) => `${csvLine(row.map((cell) => String(cell ?? "")))}\r\n`).join("")}`;
