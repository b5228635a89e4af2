/** What the other values of a column say about the rounding noise in one of them. */

/** Values from which a column or a result is judged, at most. */
const SAMPLED = 1_000;
/** A table with so many columns and fewer rows holds vectors, such as embeddings. */
const WIDE = 32;
/** The share of zeros from which a column counts as clipped at zero. */
const CLIPPED = 0.1;

export interface Numbers {
  readonly length: number;
  at(index: number): number;
}

/** One quantity, in both runs. */
export interface Column {
  readonly length: number;
  /** The lower quartile of the magnitudes above zero, in the run in which it is smaller. */
  readonly typical: number;
  /** Whether it has both signs or many zeros, so that a small value may be a difference of large ones. A p-value is not. */
  readonly reachesZero: boolean;
  readonly hasFractions: boolean;
  /** The largest magnitude at which the runs differ by a fraction, as counts, positions and dates do not. */
  readonly largestRounded: number;
  /** The share of the values that differ between the runs. */
  readonly changed: number;
}

export const holdsVectors = (rows: number, columns: number): boolean => columns >= WIDE && rows < WIDE;

function sampleOf({ length, at }: Numbers): number[] {
  const count = Math.min(length, SAMPLED);
  return Array.from({ length: count }, (_, i) => at(Math.floor((i * length) / count)));
}

function quantileOf(values: readonly number[], share: number): number {
  const magnitudes = values.map(Math.abs).filter((value) => value > 0 && Number.isFinite(value));
  return magnitudes.sort((x, y) => x - y)[Math.round((magnitudes.length - 1) * share)] ?? 0;
}

/** The largest magnitude in a sample of all floats of a result, and at most 1. */
export function scaleOf(parts: readonly Numbers[]): number {
  const at = (index: number): number => {
    let rest = index;
    for (const part of parts) {
      if (rest < part.length) return part.at(rest);
      rest -= part.length;
    }
    return 0;
  };
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  return Math.min(1, quantileOf(sampleOf({ length, at }), 1));
}

/** Whether two numbers differ by a whole number, apart from the error of reading them as doubles. */
export function areWholeApart(x: number, y: number): boolean {
  const difference = Math.abs(x - y);
  const error = 2 * Number.EPSILON * Math.max(Math.abs(x), Math.abs(y));
  return difference > 0.5 && Math.abs(difference - Math.round(difference)) <= error;
}

/** @param indexOf Where the column's values are among the numbers of either run. */
export function columnOf(a: Numbers, b: Numbers, length: number, indexOf: (row: number) => number): Column {
  const one = sampleOf({ length, at: (row) => a.at(indexOf(row)) });
  const other = sampleOf({ length, at: (row) => b.at(indexOf(row)) });
  const all = [...one, ...other].filter(Number.isFinite);
  const changed = one
    .map((x, i) => [x, other[i] as number] as const)
    .filter(([x, y]) => x !== y && Number.isFinite(x - y));
  const isSigned = all.some((value) => value < 0) && all.some((value) => value > 0);
  return {
    length,
    typical: Math.min(quantileOf(one, 0.25), quantileOf(other, 0.25)),
    reachesZero: isSigned || all.filter((value) => value === 0).length >= CLIPPED * all.length,
    hasFractions: !all.every(Number.isInteger),
    largestRounded: Math.max(0, ...changed.filter(([x, y]) => !areWholeApart(x, y)).map(([x]) => Math.abs(x))),
    changed: changed.length / one.length,
  };
}
