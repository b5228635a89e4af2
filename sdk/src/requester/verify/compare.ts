/** Compares two contents that are in memory. See docs/reference/verification.md, "How results are compared". */
import { equalBytes } from "@conun/vm/internal";
import { type FloatArray, readArrays } from "./arrays.ts";
import { type ClockMask, KEEP_READINGS } from "./clock-readings.ts";
import { type Column, columnOf, holdsVectors, type Numbers, scaleOf } from "./columns.ts";
import { type Finding, worstOf } from "./finding.ts";
import { compareNumbers, type Written } from "./numbers.ts";
import { checkedSections } from "./python-result.ts";
import { textColumns } from "./text-columns.ts";

/** A number that is not part of a word, a hash or a version. */
const NUMBER = /((?<![\w.])[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?(?!\w|\.\d))/;
const INTEGER = /^[-+]?\d+\.?$/;

/** Gives the largest magnitude of a whole result. */
type Scale = () => number;

function lazy<T>(compute: () => T): () => T {
  let value: T | undefined;
  return () => {
    value ??= compute();
    return value;
  };
}

const sharedScale = (floats: () => readonly (readonly Numbers[])[]): Scale =>
  lazy(() => Math.min(...floats().map(scaleOf)));

export function compareStdouts(a: Uint8Array, b: Uint8Array, tolerance: number, mask?: ClockMask): Finding {
  const one = checkedSections(a);
  const other = checkedSections(b);
  // Otherwise a member could add unchecked text to the output of any program.
  if (one === undefined || other === undefined) return compareFiles(a, b, tolerance, mask);
  if (one.length !== other.length) return "words";
  const scale = sharedScale(() => [floatsOfPython(one), floatsOfPython(other)]);
  return worstOf(one.length, (i) => {
    const section = one[i] as Uint8Array | number;
    const theirs = other[i] as Uint8Array | number;
    if (typeof section === "number" || typeof theirs === "number") return section === theirs ? undefined : "words";
    return compareFiles(section, theirs, i > 0 && readArrays(section) === undefined ? 0 : tolerance, mask, scale);
  });
}

function floatsOfPython([answer, ...sections]: readonly [Uint8Array, ...(Uint8Array | number)[]]): Numbers[] {
  const arrays = sections
    .flatMap((section) => (typeof section === "number" ? [] : (readArrays(section)?.arrays ?? [])))
    .filter((array): array is FloatArray => !(array instanceof Uint8Array));
  return [decimalsIn(textOf(answer)?.split(NUMBER) ?? []), ...arrays];
}

export function compareFiles(
  a: Uint8Array,
  b: Uint8Array,
  tolerance: number,
  mask: ClockMask = KEEP_READINGS,
  scale?: Scale,
): Finding {
  if (equalBytes(a, b)) return undefined;
  if (tolerance === 0) return "bytes";
  const [one, other] = [readArrays(a), readArrays(b)];
  if (one !== undefined && other !== undefined) {
    if (one.layout !== other.layout) return "words";
    return worstOf(1 + one.arrays.length, (i) => {
      const [array, theirs] = [one.arrays[i - 1], other.arrays[i - 1]];
      return array === undefined || theirs === undefined
        ? compareTexts(one.metadata, other.metadata, tolerance)
        : compareArrays(array, theirs, tolerance, scale);
    });
  }
  const [text, otherText] = [textOf(a), textOf(b)];
  if (text === undefined || otherText === undefined) return "bytes";
  return compareTexts(mask(text), mask(otherText), tolerance, scale);
}

function textOf(bytes: Uint8Array): string | undefined {
  try {
    return bytes.includes(0) ? undefined : new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

export function compareArrays(
  a: FloatArray | Uint8Array,
  b: FloatArray | Uint8Array,
  tolerance: number,
  wholeScale?: Scale,
): Finding {
  if (a instanceof Uint8Array || b instanceof Uint8Array)
    return a instanceof Uint8Array && b instanceof Uint8Array && equalBytes(a, b) ? undefined : "whole";
  if (a.length !== b.length) return "words";
  const { length, epsilon } = a;
  const scale = wholeScale ?? sharedScale(() => [[a], [b]]);
  const columnAt = arrayColumns(a, b);
  const written = (value: number): Written => ({ value, unit: epsilon * 2 ** Math.floor(Math.log2(Math.abs(value))) });
  return worstOf(length, (i) => {
    const [x, y] = [a.at(i), b.at(i)];
    if (x === y) return undefined;
    return compareNumbers(written(x), written(y), { tolerance, epsilon, scale, column: () => columnAt(i) });
  });
}

/** Gives the column of an element. Any array but a table is one column. */
function arrayColumns(a: FloatArray, b: FloatArray): (index: number) => Column {
  const { length, table } = a;
  const known = new Map<number, Column>();
  const isTable = table !== undefined && !holdsVectors(Math.min(table.rows, length / table.columns), table.columns);
  const describe = (start: number, count: number, stride: number): Column => {
    const column = known.get(start) ?? columnOf(a, b, count, (row) => start + row * stride);
    known.set(start, column);
    return column;
  };
  if (!isTable) return () => describe(0, length, 1);
  const { rows, columns, first, isByColumn } = table;
  return (index) => {
    if (!isByColumn) return describe(index % columns, Math.ceil((length - (index % columns)) / columns), columns);
    const top = index - ((first + index) % rows);
    const start = Math.max(0, top);
    return describe(start, Math.min(length, top + rows) - start, 1);
  };
}

/** @param parts A text, split at its numbers. */
function numbersIn(parts: readonly string[]): Numbers {
  return { length: (parts.length - 1) / 2, at: (i) => Number(parts[2 * i + 1]) };
}

function decimalsIn(parts: readonly string[]): Numbers {
  const decimals = parts.filter((part, i) => i % 2 === 1 && !INTEGER.test(part));
  return { length: decimals.length, at: (i) => Number(decimals[i]) };
}

/** Words and integers must be equal. Spaces beside a number do not count, because tables pad for its sign. */
export function compareTexts(a: string, b: string, tolerance: number, wholeScale?: Scale): Finding {
  const [one, other] = [a.split(NUMBER), b.split(NUMBER)];
  if (one.length !== other.length) return "words";
  const scale = wholeScale ?? sharedScale(() => [[decimalsIn(one)], [decimalsIn(other)]]);
  const columns = lazy(() => textColumns(one));
  const known = new Map<readonly number[], Column>();
  const describe = (members: readonly number[]): Column => {
    const column = columnOf(numbersIn(one), numbersIn(other), members.length, (row) => members[row] as number);
    // A column of text may list different quantities, so large ones must not hide errors in small ones.
    const limited = { ...column, typical: Math.min(1, column.typical) };
    known.set(members, limited);
    return limited;
  };
  return worstOf(one.length, (i) => {
    const [part, theirs] = [one[i] as string, other[i] as string];
    if (part === theirs) return undefined;
    if (i % 2 === 0) return one.length > 1 && unpadded(part) === unpadded(theirs) ? undefined : "words";
    const [x, y] = [printed(part), printed(theirs)];
    if (INTEGER.test(part) && INTEGER.test(theirs))
      return /^[-+]?0+\.?$/.test(part) && y.value === 0 ? undefined : "whole";
    if (!Number.isFinite(x.value - y.value)) return "number";
    if (areDifferentLongIntegers(part, theirs)) return "whole";
    const column = (): Column => {
      const members = columns()[(i - 1) / 2] as readonly number[];
      return known.get(members) ?? describe(members);
    };
    return compareNumbers(x, y, { tolerance, epsilon: Number.EPSILON, scale, column });
  });
}

/** Whether two whole numbers differ in digits that no double has. */
function areDifferentLongIntegers(a: string, b: string): boolean {
  const [one, other] = [a, b].map((text) => /^[-+]?\d{16,309}(?=\.?0*$)/.exec(text)?.[0]);
  if (one === undefined || other === undefined || BigInt(one) === BigInt(other)) return false;
  return [one, other].some((digits) => BigInt(digits) !== BigInt(Number(digits)));
}

function unpadded(text: string): string {
  let [from, to] = [0, text.length];
  while (text[from] === " ") from++;
  while (to > from && text[to - 1] === " ") to--;
  return text.slice(from, to);
}

function printed(text: string): Written {
  const [mantissa = "", exponent = "0"] = text.split(/e/i);
  const decimals = mantissa.split(".")[1]?.length ?? 0;
  const significant = mantissa.replace(/^[-+0.]+|\./g, "").length;
  return { value: Number(text), unit: 10 ** (Number(exponent) - decimals), digits: { significant, decimals } };
}
