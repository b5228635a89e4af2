/** How the page presents the results of one benchmark. */
export interface Benchmark {
  readonly title: string;
  /** What it measures. */
  readonly about: string;
  /** What each figure is, by the name of its row, in the order of the page. */
  readonly labels: Readonly<Record<string, string>>;
  /** Rows that were measured with default options. */
  readonly defaults?: readonly string[];
  readonly grids?: readonly Grid[];
}

/** A table for a family of rows, such as the same three figures for each of many programs. */
export interface Grid {
  /** A sentence above the table. */
  readonly about: string;
  /** Title of the first column, which holds the keys. */
  readonly key: string;
  /** The other columns by title, each with the name of its rows. `*` stands for the key. */
  readonly columns: Readonly<Record<string, string>>;
  /** Which keys belong here. Default: every key that has a row in each column. */
  readonly keys?: RegExp;
  /** Describes a key that has no label. Default: the key itself, as the name of a program. */
  readonly describe?: (key: string) => string;
}

/** Benchmarks by their names in bench/. */
export type Benchmarks = Readonly<Record<string, Benchmark>>;
