import { spreadsheetText } from "@conun/sdk";

/** A cell: what is text stays text, whoever wrote it. */
export type Cell = string | number | undefined;

/** Tells Excel that what follows is UTF-8: without it Korean is garbled. */
const MARK = "\uFEFF";

/** Text that a spreadsheet reads as a number, and computes nothing of. */
const NEGATIVE = /^-\d+(\.\d+)?(e[+-]?\d+)?$/i;

function written(cell: Cell): string {
  if (cell === undefined) return "";
  if (typeof cell === "number" || NEGATIVE.test(cell)) return String(cell);
  const text = spreadsheetText(cell);
  return /[",\r\n;]/.test(text) || text !== text.trim() ? `"${text.replaceAll('"', '""')}"` : text;
}

/** A table as a file that every spreadsheet opens. */
export const csv = (rows: readonly (readonly Cell[])[]): string =>
  `${MARK}${rows.map((row) => `${row.map(written).join(",")}\r\n`).join("")}`;
