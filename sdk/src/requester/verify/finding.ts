/** What the comparison of two runs of a task can find. */

/**
 * Why two contents differ: one is missing, or they differ in bytes that cannot be interpreted, in words or layout, in a whole
 * number, in another number, or as gzip files that are damaged or too large to unpack.
 */
export type Mismatch = "missing" | "bytes" | "words" | "whole" | "number" | "gzip";

/** Two different numbers that count as equal. */
export interface Deviation {
  readonly values: readonly [number, number];
  /** Their difference, relative to the larger one or, near zero, to the scale that allowed it. */
  readonly relative: number;
}

/** Undefined if the contents are equal. */
export type Finding = Mismatch | Deviation | undefined;

export const isMismatch = (finding: Finding): finding is Mismatch => typeof finding === "string";

export function larger<T extends Deviation>(a: T | undefined, b: T | undefined): T | undefined {
  return a === undefined || (b !== undefined && b.relative > a.relative) ? b : a;
}

/** The first mismatch among so many parts, or else their largest deviation. */
export function worstOf(count: number, compare: (index: number) => Finding): Finding {
  let largest: Deviation | undefined;
  for (let index = 0; index < count; index++) {
    const finding = compare(index);
    if (isMismatch(finding)) return finding;
    largest = larger(largest, finding);
  }
  return largest;
}

/** As {@link worstOf}, for parts that are read one after another. */
export async function worstOfStream(findings: AsyncIterable<Finding>): Promise<Finding> {
  let largest: Deviation | undefined;
  for await (const finding of findings) {
    if (isMismatch(finding)) return finding;
    largest = larger(largest, finding);
  }
  return largest;
}
