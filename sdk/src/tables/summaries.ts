/** Rows of a table that are about other rows, and no work: units and totals. */

const NUMBER = /^[-+]?[\d.,\s]*\d[\d.,\s]*([eE][-+]?\d+)?%?$/;
const BRACKETS = /^[([].*[)\]]$/;
const UNITS_LABEL = /^(-|units?|단위):?$/i;
const UNIT = /^(%|‰|°[CF]?|\p{Sc}|[kcmµ]?[gm]|m?[slL]|min|h|years?|days?|USD|EUR|KRW|[천만억]?원|년|일|개|명)$/u;
/** What stands for a value that is not known, or not a number. */
const NO_VALUE = /^(-|\?|n\/?a|nan|null|none|nil|[-+]?inf|true|false|auto|default|#.*)$/i;
/** Nothing but totals is called so. */
const TOTALS = /^(grand total|sub-?total|합\s*계|총\s*계|소\s*계|총\s*합계?|合[计計]|总计):?$/i;
/** Firms and operations have such names, too. */
const MAYBE_TOTALS = /^(totals?|sum|summe|gesamt|계|전체):?$/i;
const MEANS = /^(average|mean|평균):?$/i;

/** Whether a cell holds a number, with points or commas, as people write them. */
export const isNumberCell = (cell: string): boolean => NUMBER.test(cell);

/** Whether a cell stands for an unknown value, or for one that a column of numbers may have too. */
export const isMissingCell = (cell: string): boolean => NO_VALUE.test(cell);

/** What a row is. `unclear`: it looks like units or totals, but data could look the same. */
export type Verdict = "summary" | "unclear" | "data";

/** Judges whether a row has units where those below it have numbers, and nothing else. */
export function judgeUnits(row: readonly string[], below: readonly (readonly string[])[]): Verdict {
  const hasNumbers = (column: number): boolean =>
    2 * below.filter((cells) => isNumberCell(cells[column] ?? "")).length > below.length;
  const units = row.filter((cell, column) => hasNumbers(column) && cell !== "" && cell !== "-");
  const others = row.filter((cell, column) => !hasNumbers(column) && cell !== "");
  const isPlain = (cell: string): boolean => UNIT.test(cell) || BRACKETS.test(cell);
  const looksLikeUnits =
    units.every((cell) => !/^[-+.]?\d/.test(cell.replace(/^1\//, "")) && !NO_VALUE.test(cell)) &&
    others.every((cell) => UNITS_LABEL.test(cell) || isPlain(cell)) &&
    (units.some(isPlain) || (row.length > 1 && row.every((cell) => cell === "" || cell === "-"))) &&
    below.every((cells) => !row.some((cell, column) => units.includes(cell) && cells[column] === cell));
  if (!looksLikeUnits) return "data";
  // `m` may be a sex, `L` a size, and `(5)` a negative amount.
  const hasValue = units.map((cell) => cell.slice(1, -1)).some((inner) => isNumberCell(inner) || NO_VALUE.test(inner));
  const isClear = row.length > 1 && !hasValue && others.every((cell) => UNITS_LABEL.test(cell) || BRACKETS.test(cell));
  return isClear ? "summary" : "unclear";
}

/** A cell's number where a point begins its decimals, and where a comma does; each with what it may be rounded by. */
function valuesOf(cell: string): readonly (readonly [value: number, rounding: number])[] {
  const plain = cell.replace(/[\s%]/g, "");
  return [plain.replaceAll(",", ""), plain.replaceAll(".", "").replace(",", ".")].map((text) => {
    const decimals = text.split(".")[1]?.length;
    return [Number(text), decimals === undefined ? 0 : 10 ** -decimals];
  });
}

/** The sums of the columns of some rows. */
class Sums {
  #rows = 0;
  readonly #sums: number[] = [];

  add(cells: readonly string[]): void {
    this.#rows++;
    for (const [column, cell] of cells.entries()) {
      if (!isNumberCell(cell)) continue;
      for (const [way, [value]] of valuesOf(cell).entries()) {
        this.#sums[2 * column + way] = (this.#sums[2 * column + way] ?? 0) + value;
      }
    }
  }

  /** Whether a cell holds its column's sum, of so many rows at least. */
  has(cell: string, column: number, rows: number): boolean {
    const isSum = ([value, rounding]: readonly [number, number], way: number): boolean =>
      value !== 0 && Math.abs(value - (this.#sums[2 * column + way] ?? 0)) <= rounding;
    return this.#rows >= rows && isNumberCell(cell) && valuesOf(cell).some(isSum);
  }
}

/** Tells rows of totals while a table goes by: by their name, and by what the rows above them add up to. */
export class Totals {
  readonly #all = new Sums();
  /** Of the rows since the last totals. */
  #part: Sums | undefined;
  #previous: Verdict | "doubtful" = "data";

  /** `doubtful`: it is called a total, but does not add up. */
  judge(cells: readonly string[]): Verdict | "doubtful" {
    this.#previous = cells.length > 1 ? this.#verdictOn(cells) : "data";
    if (this.#follows) this.#part = new Sums();
    else if (cells.length > 1) for (const sums of [this.#all, this.#part]) sums?.add(cells);
    return this.#previous;
  }

  get #follows(): boolean {
    return this.#previous === "summary" || this.#previous === "unclear";
  }

  #verdictOn(cells: readonly string[]): Verdict | "doubtful" {
    const [label, ...words] = cells.filter((cell) => cell !== "" && cell !== "-" && !isNumberCell(cell));
    const isSum = (rows: number) => (cell: string, column: number) =>
      [this.#all, this.#part].some((sums) => sums?.has(cell, column, rows));
    if (label === undefined) {
      return cells[0] === "" && cells.every((cell, at) => cell === "" || isSum(3)(cell, at)) ? "unclear" : "data";
    }
    if (words.length > 0) return "data";
    if (TOTALS.test(label)) return cells.some(isSum(1)) ? "summary" : "unclear";
    if (this.#follows && MEANS.test(label)) return this.#previous;
    if (!MAYBE_TOTALS.test(label)) return "data";
    return cells.some(isSum(2)) ? "unclear" : "doubtful";
  }
}
