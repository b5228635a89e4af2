/** Which columns of a table hold addresses, amounts and messages. Where that is in doubt, it is asked. */
import type { CsvRecord } from "../../../tables/records.ts";
import { payError } from "../../errors.ts";
import type { PayToken } from "../../token.ts";
import { looksLikeReceiver } from "../pay-code.ts";
import { quote } from "../payment.ts";
import { currencyHint, isInOtherUnit } from "./currency.ts";
import { bareCell, wordsOf } from "./words.ts";

/** Names of columns, where they are not to be found by themselves. */
export interface ColumnNames {
  /** The token's symbol: states that the amounts are in it, whatever other currency the table names. */
  readonly currency?: string | undefined;
  readonly addressColumn?: string | undefined;
  readonly amountColumn?: string | undefined;
  /** False: no messages are sent. */
  readonly messageColumn?: string | false | undefined;
}

/** Places of columns, from 0. */
export interface Columns {
  readonly address: number;
  /** Pay codes, where they stand beside the addresses. */
  readonly code: number | undefined;
  readonly amount: number;
  readonly message: number | undefined;
  /** What each row is paid in. */
  readonly currency: number | undefined;
}

const ADDRESS = /\b(address|addr|adresse|wallet|account|receiver|recipient|payee|to)\b|주소|지갑|받는|수신|수취/;
const OTHER_ADDRESS = /\b(token|contract|from|sender|payer|referr\w+)\b|토큰|보내는|발신/;
const CODE = /\bpay ?code\b|페이 ?코드/;
const AMOUNT = /\b(amount|amt|betrag|montant|importe|importo|monto|bedrag|kwota)\b|금액|金[額额]/;
/** Names that also stand over text, as "Payment" does. */
const PAYMENT =
  /\b(sum|total|value|pay|payment|payout|wages?|salary|reward|prize|bonus|quantity|tokens|net)\b|수량|급여|상금|보상|지급액|工资|給与/;
/** What has to be multiplied before it is paid. */
const RATE = /\b(per|pro|hourly|daily|unit)\b|^(hour|day) |시급|일당|단가|时薪|時給/;
const OTHER_MONEY = /\b(tax(es)?|fees?|deductions?|gross|brutto|netto|steuer|price|cost)\b|공제|세금|세액/;
/** These decide as the last word of a name: "Pay day" is no amount, but "Day pay" is one. */
const COUNT =
  /(^| )(id|no|nr|number|index|rank|age|year|month|week|days|hours|points|score|rate)$|번호$|순위$|연번$|사번$|시간$|[工编序]号$/;
const LABEL = /(^| )(date|day|ref|reference|status|method|code|phone|tel|mobile|zip)$|일자$|날짜$|지급일$|연락처$/;
const REMARK = /^(notes?|memo|comments?|remarks?|name|비고|메모|이름|성명)$/;
/** Digits with marks between them, and perhaps a sign and a currency. */
const NUMBER = /^[-−+(]?(\p{Sc}|\p{L}{3,4} )?\s*[-−]?[.,]?\d[\d.,'’\s]*(\p{Sc}|\p{L}{1,4})?\)?$/u;
/** Not "note" or "memo": those are often for the payer's eyes. */
const MESSAGE = /\b(message|msg|nachricht)\b|메[시세]지/;
const CURRENCY =
  /^(token|token address|asset|coin|symbol|unit|토큰|단위)$|(^| )(currency( code)?|ccy|währung|waehrung|devise|moneda)$|통화|화폐/;

/** Whether a column's name says that it holds numbers. */
export const expectsNumbers = (name: string): boolean =>
  !LABEL.test(wordsOf(name)) && [AMOUNT, PAYMENT, OTHER_MONEY, COUNT].some((pattern) => pattern.test(wordsOf(name)));

/** Whether a column's name says that its numbers are all about as long. */
export const holdsIds = (name: string): boolean => /(^| )(id|no|nr|number|year)$|번호$|사번$/.test(wordsOf(name));

/** Whether a column numbers the rows, as the unnamed first one of a data frame does. */
const isRowNumber = (rows: readonly CsvRecord[], at: number): boolean =>
  [0, 1].some((first) => rows.every(({ cells }, row) => cells[at] === String(first + row)));

/** @throws ConunError `LIST_COLUMNS_UNCLEAR`. */
export function columnsOf(names: CsvRecord, rows: readonly CsvRecord[], token: PayToken, given: ColumnNames): Columns {
  const words = names.cells.map(wordsOf);
  const all = [...words.keys()];
  const named = (pattern: RegExp, among = all) => among.filter((at) => pattern.test(words[at] ?? ""));
  const unless = (pattern: RegExp) => all.filter((at) => !pattern.test(words[at] ?? ""));
  const listed = (columns: number[]) =>
    columns
      .slice(0, 20)
      .map((at) => quote(names.cells[at] ?? ""))
      .join(", ");
  const unclear = (kind: string, text: string): Error =>
    payError("LIST_COLUMNS_UNCLEAR", `Line ${names.line}: ${text}.`, {
      hint: `Say which column has the ${kind}, by --${kind}-column; if the names are in another line, by --header-line.`,
    });
  /** The column that was named, or the only one of the first guess that finds any. */
  const pick = (kind: string, name: string | undefined, ...guesses: number[][]): number | undefined => {
    const found =
      name === undefined
        ? (guesses.find(({ length }) => length > 0) ?? [])
        : all.filter((at) => words[at] === wordsOf(name));
    if (found.length > 1) throw unclear(kind, `the ${kind} may be in ${listed(found)}`);
    if (found.length === 0 && name !== undefined)
      throw unclear(kind, `none of ${listed(all)} is called ${quote(name)}`);
    return found[0];
  };
  const missing = (kind: string): never => {
    throw unclear(kind, `none of ${listed(all)} is known as the ${kind}`);
  };

  const [code] = named(CODE);
  const ours = unless(OTHER_ADDRESS).filter((at) => at !== code);
  const holding = ours.filter((at) =>
    rows.slice(0, 100).some(({ cells }) => looksLikeReceiver(bareCell(cells[at] ?? ""))),
  );
  const guesses = [named(ADDRESS, holding), holding, named(CODE), named(ADDRESS, ours)];
  const address = pick("address", given.addressColumn, ...guesses) ?? missing("address");
  const message = given.messageColumn === false ? undefined : pick("message", given.messageColumn, named(MESSAGE));

  // Whatever its language, a column of numbers may be the amount unless its name says that it is something else.
  const isCalled = (at: number, ...patterns: RegExp[]) => patterns.some((pattern) => pattern.test(words[at] ?? ""));
  const isAmount = (at: number) => isCalled(at, AMOUNT) || words[at] === wordsOf(token.symbol);
  const hasNumbers = (at: number) => rows.some(({ cells }) => NUMBER.test(bareCell(cells[at] ?? "")));
  const possible = all.filter((at) => {
    if (at === address || at === code || isCalled(at, COUNT, LABEL, REMARK, MESSAGE, CURRENCY))
      return isCalled(at, AMOUNT) && hasNumbers(at);
    return isAmount(at) || (hasNumbers(at) && !(words[at] === "" && isRowNumber(rows, at)));
  });
  const known = possible.some((at) => isAmount(at) || isCalled(at, PAYMENT)) ? possible : [];
  const amount =
    pick(
      "amount",
      given.amountColumn,
      known,
      named(PAYMENT, unless(COUNT)).filter((at) => at !== address && !isCalled(at, LABEL)),
    ) ?? missing("amount");
  if (given.amountColumn === undefined && isCalled(amount, RATE)) {
    throw unclear("amount", `${listed([amount])} looks like a rate, and nothing is multiplied`);
  }
  // Naming a column that would have been found anyway can have no other purpose than to confirm its unit.
  const isFound = known.length === 1 && known[0] === amount && !isCalled(amount, RATE);
  const isConfirmed = given.currency !== undefined || (given.amountColumn !== undefined && isFound);
  if (!isConfirmed && isInOtherUnit(names.cells[amount] ?? "", token)) {
    const text = `Line ${names.line}: ${listed([amount])} is not in ${quote(token.symbol)}.`;
    throw payError("LIST_COLUMNS_UNCLEAR", text, { hint: currencyHint(token) });
  }
  const [currency] = named(CURRENCY).filter((at) => at !== amount && at !== address);
  return { address, code: code === address ? undefined : code, amount, message, currency };
}
