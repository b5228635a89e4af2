/** Why a text is no table. Lines are counted from 1, empty ones too. */
export type TableProblem =
  /** It has no row; with `hasNames` none below the names of its columns. */
  | { readonly kind: "empty"; readonly hasNames: boolean }
  /** The line that was said to hold the names has none. */
  | { readonly kind: "noNames"; readonly line: number }
  /** Its first row holds numbers, or other data: `cell` then looks like the values below it. */
  | { readonly kind: "numbers"; readonly line: number; readonly cell?: string }
  /** Nothing shows whether its first row, written as `text`, is the header or data. */
  | { readonly kind: "unclearHeader"; readonly line: number; readonly text: string }
  /** A row, written as `text`, may be data, or hold the `units` or `totals` of the other rows. */
  | { readonly kind: "unclearRow"; readonly line: number; readonly text: string; readonly mayBe: "units" | "totals" }
  /** Tasks are to read the names of its columns, and it has none. */
  | { readonly kind: "nameless" }
  /** Tasks are to read the names of its columns, and two of them are `name`. */
  | { readonly kind: "sameNames"; readonly line: number; readonly name: string }
  /** Quotes are broken, as `cause` says; `inNames`: in the first row. */
  | { readonly kind: "quotes"; readonly line: number; readonly cause: string; readonly inNames: boolean }
  /** A row has more `cells` than `namesLine` has `columns`; `doubt` is the line of another row that may hold the names. */
  | {
      readonly kind: "wide";
      readonly line: number;
      readonly cells: number;
      readonly namesLine: number;
      readonly columns: number;
      readonly doubt: number | undefined;
    };

/** A text is no table. What to do about it depends on where it was brought, so whoever reads it puts `problem` into words. */
export class TableError extends Error {
  override readonly name = "TableError";
  readonly problem: TableProblem;

  constructor(problem: TableProblem) {
    super(`The table cannot be read: ${JSON.stringify(problem)}`);
    this.problem = problem;
  }
}
