/** Finds hints that a table's amounts are in another currency or unit than the token. */
import type { CsvRecord } from "../../../tables/records.ts";
import type { PayToken } from "../../token.ts";
import { quote, type RowProblem } from "../payment.ts";
import { bareCell, wordsOf } from "./words.ts";

const CODES = new Set([...Intl.supportedValuesOf("currency"), "CON", "ETH", "BTC", "USDC", "USDT", "DAI", "RMB"]);
/** Recognized in any case. Other codes count only in capitals, because many are also words or names: all, Bob, try. */
const UNIT =
  /^(con|eth|btc|usdc|usdt|dai|g?wei|[kt]?(usd|eur)|krw|gbp|jpy|cny|chf|cad|aud|inr|cents?|dollars?|euros?|won|yen|yuan|pounds?|rupees?|pesos?|francs?|franken|rs|rp|zł|kč|kr|lakhs?|crores?|thousands?|millions?|tsd|mio|[십백천만억]*원화?|달러|유로|엔화?|위안|[千万百]*[円元])$/;

/** Words and numbers, apart: `50000원` has two. */
const tokensOf = (text: string): string[] => text.replace(/(\p{Ll})(\p{Lu})/gu, "$1 $2").match(/\p{L}+|\p{N}+/gu) ?? [];

/**
 * How readily a word counts as a unit: over the amounts any code does, in other headings also names such as "won", and
 * in a row such a name only alone or beside a number.
 */
type Place = "amount" | "heading" | "row";

function namesOtherUnit(text: string, { symbol }: PayToken, place: Place): boolean {
  if (place === "row" && /^0x\w+$|\S@\S|:\/\//.test(text)) return false;
  if (/\p{Sc}/u.test(text) || (place === "amount" && /%|\b000s?\b/.test(text))) return true;
  const [own, tokens] = [wordsOf(symbol).split(" "), tokensOf(text)];
  return tokens.some((word, at) => {
    if (own.includes(word.toLowerCase())) return false;
    if (CODES.has(place === "amount" ? word.toUpperCase() : word)) return true;
    const [before = "", after = ""] = [tokens[at - 1], tokens[at + 1]];
    const isUsedAsUnit = place !== "row" || tokens.length === 1 || /^(\d|in$)/.test(before) || /^\d/.test(after);
    return isUsedAsUnit && UNIT.test(word.toLowerCase());
  });
}

/** Whether the heading of the amounts, such as "Amount (USD)", names another unit. */
export const isInOtherUnit = (heading: string, token: PayToken): boolean => namesOtherUnit(heading, token, "amount");

export const currencyHint = ({ symbol }: PayToken): string =>
  `Nothing is converted or multiplied. Correct the table, choose another token with --token, or confirm with --currency ${quote(symbol)} that each number is to be paid as it stands.`;

/** The parts of a table. */
export interface TableText {
  /** Lines above the header. */
  readonly titles: readonly CsvRecord[];
  readonly names: CsvRecord;
  /** Rows of units and totals. */
  readonly summaries: readonly CsvRecord[];
  readonly rows: readonly CsvRecord[];
}

/** Places of the columns that are not searched like the others. */
type Places = Readonly<Record<"amount" | "address" | "code" | "currency", number | undefined> & { amount: number }>;

/** Lines that name another currency, anywhere but in the heading and the cells of the amounts. */
export function currencyProblems(table: TableText, columns: Places, token: PayToken): RowProblem[] {
  const { amount, address, code, currency } = columns;
  const ours = quote(token.symbol);
  const isOurs = (text: string) =>
    [token.symbol, token.address].some((name) => name.toLowerCase() === text.toLowerCase());
  const search = ({ line, cells }: CsvRecord, place: Place, skipped: readonly (number | undefined)[]): RowProblem[] => {
    const hint = cells.find((cell, at) => !skipped.includes(at) && namesOtherUnit(bareCell(cell), token, place));
    return hint === undefined ? [] : [{ line, text: `${quote(hint)} suggests that amounts are not in ${ours}` }];
  };
  return [
    ...table.titles.flatMap((title) => search(title, "heading", [])),
    ...search(table.names, "heading", [amount, address, code]),
    ...table.summaries.flatMap((row) => {
      const unit = row.cells[amount] ?? "";
      if (!isInOtherUnit(unit.replace(/\d[\d.,]+/g, ""), token)) return search(row, "heading", [amount]);
      return [{ line: row.line, text: `amounts are in ${quote(unit)}, not in ${ours}` }];
    }),
    ...table.rows.flatMap((row) => {
      const named = currency === undefined ? "" : bareCell(row.cells[currency] ?? "");
      if (named === "" || isOurs(named)) return search(row, "row", [amount, address, code, currency]);
      return [{ line: row.line, text: `it is in ${quote(named)}, not in ${ours}` }];
    }),
  ];
}
