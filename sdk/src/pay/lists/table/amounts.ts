/** Amounts as people write them. "1,250" is a thousand times "1,250" elsewhere: that is never guessed in silence. */
import { type PayToken, parseAmount } from "../../token.ts";
import { quote, type RowProblem } from "../payment.ts";

export type DecimalMark = "point" | "comma";

export interface AmountCell {
  readonly line: number;
  readonly text: string;
}

export interface Amounts {
  /** For each cell; undefined where it has a problem. */
  readonly amounts: readonly (bigint | undefined)[];
  readonly problems: readonly RowProblem[];
  /** Whether a problem goes away once the decimal mark is said. */
  readonly needsMark: boolean;
  readonly note: string | undefined;
}

/** A cell as a plain number, by each mark with which it is one. */
type Readings = Readonly<Record<DecimalMark, string | undefined>>;

const FORMS = {
  point: /^(\d*|[1-9]\d{0,2}(?:(?:,\d{3})+|(?:[\s'’]\d{3})+))(?:\.(\d+))?$/,
  comma: /^(\d*|[1-9]\d{0,2}(?:(?:\.\d{3})+|(?:[\s'’]\d{3})+))(?:,(\d+))?$/,
};

function reading(text: string, mark: DecimalMark): string | undefined {
  const [all, whole = "", fraction = ""] = FORMS[mark].exec(text) ?? [];
  if (!all) return undefined;
  const decimals = fraction.replace(/0+$/, "");
  return `${whole.replace(/\D/g, "") || "0"}${decimals && `.${decimals}`}`;
}

function readingsOf(text: string, token: PayToken): Readings {
  const symbol = token.symbol.toLowerCase() || " ";
  let number = text.toLowerCase();
  if (number.endsWith(symbol)) number = number.slice(0, -symbol.length).trim();
  else if (number.startsWith(symbol)) number = number.slice(symbol.length).trim();
  return { point: reading(number, "point"), comma: reading(number, "comma") };
}

/** Whether a text is an amount by either decimal mark. */
export function isAmount(text: string, token: PayToken): boolean {
  const { point, comma } = readingsOf(text, token);
  return (point ?? comma) !== undefined;
}

const isDoubtful = ({ point, comma }: Readings): boolean =>
  point !== undefined && comma !== undefined && point !== comma;

function whyNone(text: string, { symbol }: PayToken): string {
  if (text === "") return "it has no amount";
  if (/^[-−(]/.test(text)) return `${quote(text)} is below zero`;
  if (/\de[-+]?\d/i.test(text)) return `${quote(text)} may have been rounded by a spreadsheet: write all its digits`;
  return `${quote(text)} is not an amount of ${quote(symbol)}`;
}

/** Reads a column. Cells that are numbers by one mark alone decide for the doubtful ones, if they are at least as many. */
export function readAmounts(cells: readonly AmountCell[], token: PayToken, given: DecimalMark | undefined): Amounts {
  const read = cells.map((cell) => ({ ...cell, ...readingsOf(cell.text, token) }));
  const points = read.filter(({ point, comma }) => point !== undefined && comma === undefined);
  const commas = read.filter(({ point, comma }) => point === undefined && comma !== undefined);
  const doubtful = read.filter(isDoubtful);
  const mark = given ?? (points.length >= commas.length ? "point" : "comma");
  const sure = mark === "point" ? points : commas;
  const needsMark = given === undefined && doubtful.length > sure.length;

  const amountOf = (cell: AmountCell & Readings): bigint | string => {
    const [{ text, point, comma }, number] = [cell, cell[mark]];
    if (point === undefined && comma === undefined) return whyNone(text, token);
    if (number === undefined) {
      return `${quote(text)} is not a number with a decimal ${mark}${given ? "" : `, as line ${sure[0]?.line} has one`}`;
    }
    if (needsMark && isDoubtful(cell)) return `${quote(text)} may be ${point} or ${comma}`;
    try {
      return parseAmount(number, token);
    } catch {
      return `${quote(text)} has too many digits: ${token.decimals} decimals at most`;
    }
  };
  const problems: RowProblem[] = [];
  const amounts = read.map((cell) => {
    const amount = amountOf(cell);
    return typeof amount === "string" ? void problems.push({ line: cell.line, text: amount }) : amount;
  });
  const [first] = given === undefined ? doubtful : [];
  const note =
    first &&
    `${quote(first.text)} in line ${first.line} is read as ${first[mark]}, by the decimal ${mark} of line ${sure[0]?.line}`;
  return { amounts, problems, needsMark, note };
}
