import type { CsvRecord } from "../../../tables/records.ts";
import type { PayToken } from "../../token.ts";
import { quote, type RowProblem } from "../payment.ts";
import { readAmounts } from "./amounts.ts";

/**
 * That a table's only row of totals contradicts its amounts: then a row is missing, or these are not what is to be paid.
 *
 * @param amounts Of all rows; the total may be off by as many of its last digit, through rounding.
 */
export function totalProblems(
  totals: readonly CsvRecord[],
  column: number,
  amounts: readonly (bigint | undefined)[],
  token: PayToken,
): RowProblem[] {
  const [row, ...others] = totals;
  const text = row?.cells[column] ?? "";
  if (row === undefined || others.length > 0 || text === "" || amounts.includes(undefined)) return [];
  const sum = amounts.reduce((all: bigint, one = 0n) => all + one, 0n);
  const decimals = /[.,](\d{1,2})$/.exec(text)?.[1]?.length ?? 0;
  const rounding = (BigInt(amounts.length) * 10n ** BigInt(token.decimals)) / 10n ** BigInt(decimals) / 2n;
  const fits = (["point", "comma"] as const).some((mark) => {
    const [total] = readAmounts([{ line: row.line, text }], token, mark).amounts;
    return total !== undefined && total - sum <= rounding && sum - total <= rounding;
  });
  return fits ? [] : [{ line: row.line, text: `its total, ${quote(text)}, is not the sum of the amounts` }];
}
