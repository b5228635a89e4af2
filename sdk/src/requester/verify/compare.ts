/** Whether two runs of a task agree. See docs/reference/verification.md, "How results are compared". */
import { equalBytes } from "@conun/vm";
import { splitOutput } from "@conun/vm/pack";
import { failure } from "../../errors/failure.ts";
import type { TaskResult } from "../track/outputs.ts";
import { type FloatArray, readArrays } from "./arrays.ts";
import { arePatterns, isIgnored, PATTERNS_EXPECTED } from "./ignored-files.ts";
import type { CheckOptions } from "./options.ts";
import { checkedSections } from "./python-result.ts";

/** Different processors change float32 results by about 1e-6, and by 3e-5 after a hundred training steps. */
export const DEFAULT_TOLERANCE = 1e-4;

/** Values from which a file's typical magnitude is taken, at most. */
const SAMPLED = 1_000;
/** A number that is not part of a word, a hash or a version. */
const NUMBER = /((?<![\w.])[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?(?!\w|\.\d))/;
const INTEGER = /^[-+]?\d+\.?$/;
/** Decimal places from which a difference of one in the last place counts as rounding. */
const ROUNDED_FROM = 2;
/** Rounding noise, relative to the other arrays of a result: so many times a type's precision, and at least so much. */
const NOISE = { epsilons: 100, least: 1e-10 } as const;

type Ended = Pick<TaskResult, "kind" | "code" | "output">;

export const hasFailed = ({ kind, code }: Pick<Ended, "kind" | "code">): boolean => kind !== "halted" || code !== 0;

/** @throws ConunError `ARGUMENT_INVALID` */
export function requireComparison({
  tolerance,
  compareIgnore = "",
}: Pick<CheckOptions, "tolerance" | "compareIgnore">): void {
  if (!arePatterns(compareIgnore)) {
    throw failure("ARGUMENT_INVALID", `compareIgnore: give a string of ${PATTERNS_EXPECTED}.`);
  }
  if (tolerance === undefined || (tolerance >= 0 && tolerance < 1)) return;
  throw failure("ARGUMENT_INVALID", `tolerance: ${tolerance} is not a number from 0 to below 1.`);
}

/** Whether two runs of a deterministic program agree: also in their steps, which are billed, and in a failed task's output. */
export const areIdentical = (a: TaskResult, b: TaskResult): boolean =>
  a.kind === b.kind && a.code === b.code && a.steps === b.steps && equalBytes(a.output, b.output);

/** In a list of differences, standard output. No file has this path. */
export const STDOUT = "";

/** {@link STDOUT} if that differs, and the paths of the files and empty folders that differ or that only one output has. */
export function* differencesOf(a: Uint8Array, b: Uint8Array, tolerance: number, ignored: string): Generator<string> {
  if (equalBytes(a, b)) return;
  const one = splitOutput(a);
  const other = splitOutput(b);
  if (!stdoutsAgree(one.stdout, other.stdout, tolerance)) yield STDOUT;
  for (const path of new Set([...one.files.keys(), ...other.files.keys()])) {
    if (isIgnored(ignored, path)) continue;
    const own = one.files.get(path);
    const theirs = other.files.get(path);
    if (own === undefined || theirs === undefined || !filesAgree(own, theirs, tolerance)) yield path;
  }
  yield* unmatchedFolders(one.folders, other.folders, ignored);
}

export function unmatchedFolders(a: readonly string[], b: readonly string[], ignored: string): string[] {
  const unmatched = new Set(a);
  for (const path of b) if (!unmatched.delete(path)) unmatched.add(path);
  return [...unmatched].filter((path) => !isIgnored(ignored, path));
}

export function stdoutsAgree(a: Uint8Array, b: Uint8Array, tolerance: number): boolean {
  const one = checkedSections(a);
  const other = checkedSections(b);
  // Otherwise a member could add unchecked text to the output of any program.
  if (one === undefined || other === undefined) return filesAgree(a, b, tolerance);
  const [answer, ...sections] = one;
  const [otherAnswer, ...others] = other;
  if (sections.length !== others.length) return false;
  // Arrays of one result are each other's neighbours: a model's intercept may be one number near zero.
  const scale =
    sections.length === 0 ? 0 : Math.min(1, typicalAcross(answer, sections), typicalAcross(otherAnswer, others));
  return (
    filesAgree(answer, otherAnswer, tolerance, scale) &&
    sections.every((section, i) => {
      const theirs = others[i] as typeof section;
      if (typeof section === "number" || typeof theirs === "number") return section === theirs;
      return filesAgree(section, theirs, readArrays(section) === undefined ? 0 : tolerance, scale);
    })
  );
}

/** The typical magnitude of all floats in a Python result's text and arrays. */
function typicalAcross(answer: Uint8Array, sections: readonly (Uint8Array | number)[]): number {
  const arrays = sections
    .flatMap((section) => (typeof section === "number" ? [] : (readArrays(section)?.arrays ?? [])))
    .filter((array): array is FloatArray => !(array instanceof Uint8Array));
  const all = [decimalsIn(textOf(answer)?.split(NUMBER) ?? []), ...arrays];
  const at = (index: number): number => {
    let rest = index;
    for (const array of all) {
      if (rest < array.length) return array.at(rest);
      rest -= array.length;
    }
    return 0;
  };
  return typicalOf({ length: all.reduce((sum, { length }) => sum + length, 0), at });
}

/** @param scale The typical magnitude of the whole result, whose rounding noise is ignored. */
export function filesAgree(a: Uint8Array, b: Uint8Array, tolerance: number, scale = 0): boolean {
  if (equalBytes(a, b)) return true;
  if (tolerance === 0) return false;
  const [one, other] = [readArrays(a), readArrays(b)];
  if (one !== undefined && other !== undefined) {
    return (
      one.layout === other.layout &&
      textsAgree(one.metadata, other.metadata, tolerance) &&
      one.arrays.every((array, i) => arraysAgree(array, other.arrays[i] as typeof array, tolerance, scale))
    );
  }
  const [text, otherText] = [textOf(a), textOf(b)];
  return text !== undefined && otherText !== undefined && textsAgree(text, otherText, tolerance, scale);
}

function textOf(bytes: Uint8Array): string | undefined {
  try {
    return bytes.includes(0) ? undefined : new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** The lower quartile of the magnitudes above zero. Rounding errors of values near zero scale with their neighbours. */
function typicalOf({ length, at }: Pick<FloatArray, "length" | "at">): number {
  const sample: number[] = [];
  for (let i = 0; i < length; i += Math.ceil(length / SAMPLED)) sample.push(Math.abs(at(i)));
  const sorted = sample.filter((value) => value > 0 && Number.isFinite(value)).sort((x, y) => x - y);
  return sorted[Math.floor((sorted.length - 1) / 4)] ?? 0;
}

/** The magnitude at which the tolerance allows for rounding noise, and for no more. */
const noiseFloor = (scale: number, tolerance: number, epsilon: number): number =>
  scale * Math.min(1, Math.max(NOISE.least, NOISE.epsilons * epsilon) / tolerance);

function isClose(a: number, b: number, tolerance: number, typical: number): boolean {
  if (!Number.isFinite(a) || !Number.isFinite(b)) return Object.is(a, b);
  return Math.abs(a - b) <= tolerance * Math.max(Math.abs(a), Math.abs(b), typical);
}

export function arraysAgree(
  a: FloatArray | Uint8Array,
  b: FloatArray | Uint8Array,
  tolerance: number,
  scale: number,
): boolean {
  if (a instanceof Uint8Array || b instanceof Uint8Array)
    return a instanceof Uint8Array && b instanceof Uint8Array && equalBytes(a, b);
  const allowed = Math.max(tolerance, a.epsilon);
  const typical = Math.max(noiseFloor(scale, allowed, a.epsilon), Math.min(typicalOf(a), typicalOf(b)));
  for (let i = 0; i < a.length; i++) if (!isClose(a.at(i), b.at(i), allowed, typical)) return false;
  return a.length === b.length;
}

/** @param parts A text, split at its numbers. */
function decimalsIn(parts: readonly string[]): Pick<FloatArray, "length" | "at"> {
  const decimals = parts.filter((part, i) => i % 2 === 1 && !INTEGER.test(part));
  return { length: decimals.length, at: (i) => Number(decimals[i]) };
}

/** Words and integers must be equal. Spaces beside a number do not count, because tables pad for its sign. */
export function textsAgree(a: string, b: string, tolerance: number, scale = 0): boolean {
  const [one, other] = [a.split(NUMBER), b.split(NUMBER)];
  if (one.length !== other.length) return false;
  // Text mixes quantities, so large ones must not hide errors in small ones.
  const typical = Math.max(
    noiseFloor(scale, tolerance, 0),
    Math.min(1, typicalOf(decimalsIn(one)), typicalOf(decimalsIn(other))),
  );
  return one.every((part, i) => {
    const theirs = other[i] as string;
    if (part === theirs) return true;
    if (i % 2 === 0) return one.length > 1 && unpadded(part) === unpadded(theirs);
    if (INTEGER.test(part) && INTEGER.test(theirs)) return /^[-+]?0+\.?$/.test(part) && Number(theirs) === 0;
    const [x, y] = [Number(part), Number(theirs)];
    return Number.isFinite(x - y) && (isClose(x, y, tolerance, typical) || isRoundedApart(part, theirs));
  });
}

function unpadded(text: string): string {
  let [from, to] = [0, text.length];
  while (text[from] === " ") from++;
  while (to > from && text[to - 1] === " ") to--;
  return text.slice(from, to);
}

/** Whether two printed numbers differ by one in the last place, as nearly equal values on both sides of a rounding boundary do. */
function isRoundedApart(a: string, b: string): boolean {
  const lastPlace = (text: string): { unit: number; places: number } => {
    const [digits = "", exponent = "0"] = text.split(/e/i);
    const places = digits.split(".")[1]?.length ?? 0;
    return { unit: 10 ** (Number(exponent) - places), places };
  };
  const [one, other] = [lastPlace(a), lastPlace(b)];
  const { unit, places } = one.unit <= other.unit ? one : other;
  return places >= ROUNDED_FROM && Math.abs(Number(a) - Number(b)) < 1.5 * unit;
}
