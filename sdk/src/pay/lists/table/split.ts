/** Finds amounts such as 1,250 or 12,50 that were typed without quotes, and so fell into two cells. */
import { type CsvRecord, parseBlock } from "../../../tables/records.ts";
import type { PayToken } from "../../token.ts";
import { quote, type RowProblem } from "../payment.ts";
import { isAmount } from "./amounts.ts";
import { expectsNumbers, holdsIds } from "./columns.ts";

/** Cells of a line, with the empty ones at its end. */
const widthOf = (line: string): number => parseBlock(`${line},x\n`, ",").records[0]?.cells.length ?? 0;

/**
 * Rows of a comma-separated table whose amount may be part of a number. A number beside the amount is a value of its own
 * only in a column that is named for numbers and has one in every row, and only if the row is not longer than the header.
 *
 * @param lines The table's text.
 */
export function splitProblems(
  names: CsvRecord,
  rows: readonly CsvRecord[],
  lines: readonly string[],
  amount: number,
  token: PayToken,
): RowProblem[] {
  const next = amount + 1;
  const isFull = (at: number): boolean => rows.every(({ cells }) => /\d/.test(cells[at] ?? ""));
  const isNumeric = expectsNumbers(names.cells[next] ?? "") && isFull(next);
  const hasLongIds = holdsIds(names.cells[next] ?? "") && rows.some(({ cells }) => /^\d{4}/.test(cells[next] ?? ""));
  const isAfterFull = isFull(next + 1);
  /** Whether the column's own number may have been pushed on, or left out. */
  const isDisplaced = (cells: readonly string[]): boolean =>
    (!isAfterFull && /^\d+$/.test(cells[next + 1] ?? "")) || (hasLongIds && /^\d{1,3}$/.test(cells[next] ?? ""));
  const header = widthOf(lines[names.line - 1] ?? "");
  return rows.flatMap(({ line, cells }) => {
    const isLong = () => widthOf(lines[line - 1] ?? "") > header;
    // A split further left moves the amount, too.
    const at = cells.findIndex((cell, at) => {
      const after = cells[at + 1] ?? "";
      if (at > amount || !/\d$/.test(cell) || !/^\d/.test(after) || !isAmount(`${cell},${after}`, token)) return false;
      return (
        (at === amount && (!isNumeric || isDisplaced(cells))) || (at + 1 === amount && /^0\d/.test(after)) || isLong()
      );
    });
    if (at < 0) return [];
    const [left = "", right = ""] = cells.slice(at, at + 2);
    return [
      {
        line,
        text: `${quote(left)} and ${quote(right)} may be one number, ${quote(`${left},${right}`)}, split at its comma`,
      },
    ];
  });
}
