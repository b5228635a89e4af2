/** Which columns of a table hold addresses, amounts and messages. Where that is in doubt, it is asked. */
import type { TableHead } from "../../../tables/head.ts";
import { payError } from "../../errors.ts";
import type { PayToken } from "../../token.ts";
import { looksLikeReceiver } from "../pay-code.ts";
import { quote } from "../payment.ts";

/** Names of columns, where they are not to be found by themselves. */
export interface ColumnNames {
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
/** The first of these that any column fits decides. */
const AMOUNTS = [
  /\b(amount|amt|betrag)\b|금액/,
  /\b(sum|total|value|pay|payment|payout|wages?|salary|reward|prize|bonus|quantity|tokens)\b|수량|급여|상금|보상|지급액/,
];
const NO_AMOUNT = /\b(id|no|nr|number|date|day|ref|reference|status|method|code|hours|points|rate)\b|번호|일자|날짜/;
/** Not "note" or "memo": those are often for the payer's eyes. */
const MESSAGE = /\b(message|msg|nachricht)\b|메[시세]지/;
const CURRENCY = /^(currency|token|token address|asset|coin|symbol|unit|통화|토큰|단위)$/;
const UNITS = /^(con|eth|btc|usdc|usdt|dai|g?wei|cents?|dollars?|euros?|won|thousands?|millions?|[천만억]?원|달러)$/;

/** A name as words in lower case. */
const wordsOf = (name: string): string =>
  name
    .replace(/(\p{Ll})(\p{Lu})/gu, "$1 $2")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, " ")
    .trim();

/** A cell without what is not seen, and without what keeps a spreadsheet from taking it for a number. */
export const bareCell = (cell: string): string =>
  cell
    .replace(/\p{Cf}/gu, "")
    .trim()
    .replace(/^'|^="(.*)"$/, "$1");

/** Whether a text, such as "Amount (USD)", says that amounts are in something else than the token. */
export function namesOtherUnit(text: string, { symbol }: PayToken): boolean {
  const others = wordsOf(text)
    .split(" ")
    .filter((word) => word !== wordsOf(symbol));
  const currencies = Intl.supportedValuesOf("currency");
  return /\p{Sc}|%/u.test(text) || others.some((word) => UNITS.test(word) || currencies.includes(word.toUpperCase()));
}

/** @throws ConunError `LIST_COLUMNS_UNCLEAR`. */
export function columnsOf({ names, below }: TableHead, token: PayToken, given: ColumnNames): Columns {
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
  const holding = ours.filter((at) => below.some(({ cells }) => looksLikeReceiver(bareCell(cells[at] ?? ""))));
  const guesses = [named(ADDRESS, holding), holding, named(CODE), named(ADDRESS, ours)];
  const address = pick("address", given.addressColumn, ...guesses) ?? missing("address");
  const amounts = AMOUNTS.map((pattern) => named(pattern, unless(NO_AMOUNT)).filter((at) => at !== address));
  const bySymbol = all.filter((at) => words[at] === wordsOf(token.symbol));
  const amount = pick("amount", given.amountColumn, ...amounts, bySymbol) ?? missing("amount");
  if (given.amountColumn === undefined && namesOtherUnit(names.cells[amount] ?? "", token)) {
    throw payError(
      "LIST_COLUMNS_UNCLEAR",
      `Line ${names.line}: ${listed([amount])} is not in ${quote(token.symbol)}.`,
      {
        hint: "Name the token by --token. If these numbers are to be paid in this one, name their column by --amount-column.",
      },
    );
  }
  const message = given.messageColumn === false ? undefined : pick("message", given.messageColumn, named(MESSAGE));
  const [currency] = named(CURRENCY).filter((at) => at !== amount && at !== address);
  return { address, code: code === address ? undefined : code, amount, message, currency };
}
