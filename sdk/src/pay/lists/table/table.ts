import type { Client } from "../../../client/client.ts";
import { type TableHead, tableHead } from "../../../tables/head.ts";
import { type CsvRecord, parseBlock, type TableLines } from "../../../tables/records.ts";
import { type SummaryLines, tableRows } from "../../../tables/rows.ts";
import { payError } from "../../errors.ts";
import type { PayToken } from "../../token.ts";
import { MAX_ROWS } from "../format.ts";
import { looksLikeReceiver } from "../pay-code.ts";
import { deadEnds, type ListPayment, quote, type RowProblem, receiverOf, refuseRows } from "../payment.ts";
import { tooManyRows } from "../plan.ts";
import { type DecimalMark, readAmounts } from "./amounts.ts";
import { closedProblems } from "./closed.ts";
import { type ColumnNames, type Columns, columnsOf } from "./columns.ts";
import { currencyHint, currencyProblems } from "./currency.ts";
import { splitProblems } from "./split.ts";
import { totalProblems } from "./totals.ts";
import { bareCell, wordsOf } from "./words.ts";

export interface PayTableOptions extends ColumnNames {
  readonly token: PayToken;
  /** The line that names the columns; found below titles if left out. */
  readonly headerLine?: number | undefined;
  /** What begins the decimals; told by the amounts themselves where they do tell. */
  readonly decimal?: DecimalMark | undefined;
  /** Whether a number beside the amount is a value of its own, and not the rest of an amount with a comma. */
  readonly separateNumbers?: boolean | undefined;
  /** Whether an address may have several rows; each is paid. */
  readonly allowRepeats?: boolean | undefined;
  /** Further addresses that no row may pay. */
  readonly refused?: readonly string[] | undefined;
}

/** A table in which all rows are right. */
export interface PayTable {
  /** In the table's order, each with its line and all its cells. */
  readonly payments: readonly (ListPayment & CsvRecord)[];
  readonly names: readonly string[];
  readonly separator: string;
  readonly columns: Columns;
  /** How it was understood, where a person should know that before it pays. */
  readonly notes: readonly string[];
}

/** Lines that a note names. */
const NAMED = 5;
const HINTS = {
  rows: "Fix or remove these rows.",
  mark: "Say by --decimal point or --decimal comma what begins the decimals.",
  split: 'Put such an amount in quotes, as in "1,250". If the cells are separate values, add --separate-numbers.',
  repeats: "--allow-repeats pays each row of an address.",
  closed: "If such a row is to be paid, clear the cell that marks it.",
  messages: "Receivers get their pay codes by `conun pay list code`; --no-messages pays without messages.",
};

/**
 * Reads a table of addresses, amounts and messages as people save it.
 *
 * @throws ConunError `LIST_COLUMNS_UNCLEAR`; `LIST_ROWS_INVALID`, with all `problems` by line in its details; TableError.
 */
export async function readPayTable(
  client: Pick<Client, "deployment">,
  lines: TableLines,
  options: PayTableOptions,
): Promise<PayTable> {
  const { token, currency } = options;
  if (currency !== undefined && currency.toLowerCase() !== token.symbol.toLowerCase()) {
    const text = `The currency is given as ${quote(currency)}, but the payment is in ${quote(token.symbol)}.`;
    throw payError("LIST_COLUMNS_UNCLEAR", text, { hint: currencyHint(token) });
  }
  const { head, names } = await headOf(lines, options.headerLine);
  const { rows, left } = await rowsOf(lines, head);
  const columns = columnsOf(names, rows, token, options);
  const cells = rows.map(({ line, cells }) => ({ line, text: bareCell(cells[columns.amount] ?? "") }));
  const read = readAmounts(cells, token, options.decimal);
  const problems: RowProblem[] = [...read.problems];
  const hints = new Set([HINTS.rows, ...(read.needsMark ? [HINTS.mark] : [])]);
  const text: string[] = [];
  for await (const line of lines()) text.push(line);
  const refuse = (found: readonly RowProblem[], hint: string): void => {
    for (const problem of found) problems.push(problem);
    if (found.length > 0) hints.add(hint);
  };
  if (head.separator === "," && !options.separateNumbers) {
    refuse(splitProblems(names, rows, text, columns.amount, token), HINTS.split);
  }
  const recordsAt = (numbers: readonly number[]): CsvRecord[] =>
    numbers.flatMap((line) => parseBlock(`${text[line - 1]}\n`, head.separator, line).records);
  refuse(totalProblems(recordsAt(left.totals), columns.amount, read.amounts, token), HINTS.rows);
  if (currency === undefined) {
    const titles = text
      .slice(0, Math.max(0, head.names.line - 1))
      .map((title, at) => ({ line: at + 1, cells: [title] }));
    const summaries = recordsAt([...left.units, ...left.totals]);
    // A column that was chosen by name and is called by the token is in that token, whatever the others are in.
    const heading = wordsOf(options.amountColumn ?? "").split(" ");
    const isOwn = heading.includes(wordsOf(token.symbol)) && columns.currency === undefined;
    if (!isOwn) refuse(currencyProblems({ titles, names, summaries, rows }, columns, token), currencyHint(token));
  }

  const dead = deadEnds(client, token);
  for (const address of options.refused ?? []) dead.add(address.toLowerCase());
  const [payments, zeros, repeats]: [(ListPayment & CsvRecord)[], number[], number[]] = [[], [], []];
  const firstLines = new Map<string, number>();
  for (const [at, { line, cells }] of rows.entries()) {
    const amount = read.amounts[at];
    const row = amount === 0n ? void zeros.push(line) : paymentOf(cells, columns, dead);
    if (typeof row === "string") {
      const isTotal = left.doubtful.includes(line);
      problems.push({ line, text: isTotal ? `${row}, and no total of the rows above` : row });
      if (row.includes("encrypted")) hints.add(HINTS.messages);
    }
    if (typeof row !== "object") continue;
    const address = row.to.slice(0, 42);
    const first = firstLines.get(address);
    if (first === undefined) firstLines.set(address, line);
    else if (options.allowRepeats) repeats.push(line);
    else {
      problems.push({ line, text: `its address is in line ${first}, too` });
      hints.add(HINTS.repeats);
    }
    if (amount !== undefined) payments.push({ ...row, amount, line, cells });
  }
  refuse(closedProblems(names, payments), HINTS.closed);
  refuseRows(problems, "line", [...hints].join(" "));
  const notes = [
    head.isGuessed ? `the names of the columns seem to be in line ${names.line}, below a title` : undefined,
    read.note,
    linesNote("left out as units or totals", [...left.units, ...left.totals]),
    linesNote("left out, with an amount of zero", zeros),
    linesNote("paid although the address has a row above", repeats),
  ].filter((note) => note !== undefined);
  return { payments, names: names.cells, separator: head.separator, columns, notes };
}

/** The head, and names for its columns: a table that begins with an address has none, and its first row is paid too. */
async function headOf(
  lines: TableLines,
  headerLine: number | undefined,
): Promise<{ head: TableHead; names: CsvRecord }> {
  const head = await tableHead(lines, { headerLine, isHeader: () => true });
  const { line, cells } = head.names;
  const at = cells.findIndex((cell) => looksLikeReceiver(bareCell(cell)));
  if (at < 0) return { head, names: head.names };
  if (cells.length !== 2 || head.isGuessed) {
    throw payError("LIST_COLUMNS_UNCLEAR", `Line ${line} holds an address, and not the names of the columns.`, {
      hint: "Put a row with names above it: address, amount, and message if there are any.",
    });
  }
  const names = { line, cells: at === 0 ? ["address", "amount"] : ["amount", "address"] };
  return { head: { ...head, names: { ...names, line: 0 }, below: [head.names, ...head.below] }, names };
}

async function rowsOf(lines: TableLines, head: TableHead): Promise<{ rows: CsvRecord[]; left: SummaryLines }> {
  let line = 0;
  const reading = tableRows(lines, head, false, (next) => {
    line = next;
  });
  for (const rows: CsvRecord[] = []; ;) {
    const { done, value } = await reading.next();
    if (done) return { rows, left: value };
    if (rows.push({ line, cells: value }) > MAX_ROWS) await reading.throw(tooManyRows());
  }
}

/** Whom a row pays, in lower case, and its message; or what is wrong with it. */
function paymentOf(
  cells: readonly string[],
  columns: Columns,
  dead: ReadonlySet<string>,
): Omit<ListPayment, "amount"> | string {
  const cell = (at: number | undefined): string => (at === undefined ? "" : (cells[at] ?? ""));
  const [address, code] = [columns.address, columns.code].map((at) => bareCell(cell(at)));
  const payment = { to: code || address || "", message: cell(columns.message) || undefined };
  const receiver = receiverOf(payment, dead);
  if (typeof receiver === "string") return receiver;
  if (code && address && address.slice(0, 42).toLowerCase() !== receiver.to)
    return "its pay code is of another address";
  return { ...payment, to: payment.to.toLowerCase() };
}

function linesNote(what: string, lines: readonly number[]): string | undefined {
  if (lines.length === 0) return undefined;
  const more = lines.length > NAMED ? ` and ${lines.length - NAMED} more` : "";
  return `${what}: ${lines.length === 1 ? "line" : "lines"} ${lines.slice(0, NAMED).join(", ")}${more}`;
}
