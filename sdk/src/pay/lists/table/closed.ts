import type { CsvRecord } from "../../../tables/records.ts";
import { quote, type RowProblem } from "../payment.ts";
import { bareCell, wordsOf } from "./words.ts";

const STATUS = /^(cancell?ed|void(ed)?|(already )?paid|rejected|storniert|bezahlt|취소됨?|지급 ?완료)$/i;
const QUESTION = /^(지급|취소) ?여부$/;
const YES = /^(y|yes|true|x|ja|예)$/i;

/** Rows with a status such as "cancelled", or with "yes" under a heading such as "Paid". */
export function closedProblems(names: CsvRecord, rows: readonly CsvRecord[]): RowProblem[] {
  const asks = names.cells.map(wordsOf).map((name) => STATUS.test(name) || QUESTION.test(name));
  return rows.flatMap(({ line, cells }) => {
    const mark = cells.map(bareCell).find((cell, at) => STATUS.test(cell) || (asks[at] && YES.test(cell)));
    return mark === undefined ? [] : [{ line, text: `${quote(mark)} marks it as cancelled or already paid` }];
  });
}
