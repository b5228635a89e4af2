import { printableName } from "@conun/vm/internal";
import type { ProcessResult } from "./process.ts";

/** What one run of a program produced. */
export interface Run extends Pick<ProcessResult, "exit" | "stdout"> {
  readonly files: ReadonlyMap<string, Uint8Array>;
}

export interface Difference {
  /** "exit code", "standard output" or "file NAME". */
  readonly part: string;
  /** From 1, in text. */
  readonly line?: number;
  readonly native: string;
  readonly conun: string;
}

export interface Comparison {
  /** The first one. */
  readonly difference?: Difference | undefined;
  /** Parts that vary between native runs. Only their stable content was compared. */
  readonly varying: readonly string[];
  /** Parts in which numbers differ within the tolerance. */
  readonly rounded: readonly string[];
}

const RELATIVE_TOLERANCE = 1e-10;
const ABSOLUTE_TOLERANCE = 1e-12;
const NUMBER = /-?\d+(?:\.\d*)?(?:e[-+]?\d+)?/gi;
const LINE_END = process.platform === "win32" ? /\r?\n/ : "\n";

export const numbersIn = (line: string): string[] => line.match(NUMBER) ?? [];
export const isInteger = (number: string): boolean => /^-?\d+$/.test(number);
/** A line without its numbers and their padding. */
const shapeOf = (line: string): string => line.replace(NUMBER, "\0").replace(/\s+/g, "");
const equal = (one: Uint8Array, other: Uint8Array): boolean => Buffer.compare(one, other) === 0;

function isClose(one: string, other: string): boolean {
  if (isInteger(one) && isInteger(other)) return one === other;
  const [a, b] = [Number(one), Number(other)];
  return (
    a === b || Math.abs(a - b) <= Math.max(ABSOLUTE_TOLERANCE, RELATIVE_TOLERANCE * Math.min(Math.abs(a), Math.abs(b)))
  );
}

function linesOf(bytes: Uint8Array): string[] | undefined {
  const text = Buffer.from(bytes).toString();
  return /[\0\uFFFD]/.test(text) ? undefined : text.split(LINE_END);
}

/**
 * What varies between native runs, by the shape of the line: the positions of its numbers, or all of it. One line stands
 * for all of its shape, since among many random values some are equal by chance.
 */
function variation(runs: readonly (readonly string[])[], length: number): Map<string, Set<number | "all">> {
  const varying = new Map<string, Set<number | "all">>();
  const mark = (shape: string, what: number | "all") => varying.set(shape, (varying.get(shape) ?? new Set()).add(what));
  for (let index = 0; index < length; index++) {
    const [first = "", ...others] = new Set(runs.map((lines) => lines[index] ?? ""));
    for (const other of others) {
      const shapes = new Set([shapeOf(first), shapeOf(other)]);
      if (shapes.size > 1) for (const shape of shapes) mark(shape, "all");
      else {
        const numbers = numbersIn(other);
        for (const [at, number] of numbersIn(first).entries()) if (number !== numbers[at]) mark(shapeOf(first), at);
      }
    }
  }
  return varying;
}

type Verdict = Omit<Difference, "part"> | "same" | "rounded";

function compareLines(conun: readonly string[], runs: readonly (readonly string[])[]): Verdict {
  const [native = []] = runs;
  // If the number of lines varies, they correspond only up to the first that varies.
  const isAligned = runs.every((lines) => lines.length === native.length);
  const length = isAligned
    ? Math.max(native.length, conun.length)
    : native.findIndex((line, index) => runs.some((lines) => lines[index] !== line));
  const varying = variation(runs, length);
  let verdict: Verdict = "same";
  for (let index = 0; index < length; index++) {
    const [expected, actual] = [native[index], conun[index]];
    if (expected === actual) continue;
    const difference = { line: index + 1, native: expected ?? "(end of text)", conun: actual ?? "(end of text)" };
    if (expected === undefined || actual === undefined) return difference;
    const skipped = varying.get(shapeOf(expected));
    if (skipped?.has("all")) continue;
    if (shapeOf(expected) !== shapeOf(actual)) return difference;
    const numbers = numbersIn(actual);
    const changed = numbersIn(expected)
      .map((number, at) => [number, numbers[at] ?? ""] as const)
      .filter(([one, other], at) => one !== other && !skipped?.has(at));
    if (!changed.every(([one, other]) => isClose(one, other))) return difference;
    if (changed.length > 0) verdict = "rounded";
    else if (skipped === undefined) return difference;
  }
  return verdict;
}

const sizeOf = (bytes: Uint8Array | undefined): string => (bytes ? `${bytes.length} bytes` : "(no such file)");

function compareContent(conun: Uint8Array, natives: readonly Uint8Array[], varies: boolean): Verdict {
  const [native = conun] = natives;
  if (natives.some((one) => equal(one, conun))) return "same";
  const [lines, ...runs] = [conun, ...natives].map(linesOf);
  if (lines !== undefined && runs.every((run) => run !== undefined)) return compareLines(lines, runs);
  if (varies && conun.length > 0) return "same";
  const at = native.findIndex((byte, index) => byte !== conun[index]);
  return { native: sizeOf(native), conun: `${sizeOf(conun)}, different from byte ${at < 0 ? native.length : at} on` };
}

/** Compares a run in the sandbox with what one or more native runs have in common. */
export function compareRuns(conun: Run, natives: readonly Run[]): Comparison {
  const [varying, rounded, differences]: [string[], string[], Difference[]] = [[], [], []];
  const exits = new Set(natives.map(({ exit }) => exit));
  if (exits.size > 1) varying.push("exit code");
  else if (!exits.has(conun.exit))
    differences.push({ part: "exit code", native: String(natives[0]?.exit), conun: String(conun.exit) });

  const check = (part: string, actual: Uint8Array, contents: readonly Uint8Array[]): void => {
    const varies = contents.some((content) => !equal(content, contents[0] ?? content));
    if (varies) varying.push(part);
    const verdict = compareContent(actual, contents, varies);
    if (verdict === "rounded") rounded.push(part);
    else if (verdict !== "same") differences.push({ part, ...verdict });
  };
  check(
    "standard output",
    conun.stdout,
    natives.map(({ stdout }) => stdout),
  );

  const written = new Set(natives.flatMap(({ files }) => [...files.keys()]));
  const namesVary = natives.some(({ files }) => files.size < written.size);
  if (namesVary) varying.push("file names");
  for (const name of [...new Set([...written, ...conun.files.keys()])].sort()) {
    const [part, actual] = [`file ${printableName(name)}`, conun.files.get(name)];
    const contents = natives.flatMap(({ files }) => files.get(name) ?? []);
    if (namesVary && contents.length < natives.length) continue;
    if (actual !== undefined && contents.length > 0) check(part, actual, contents);
    else differences.push({ part, native: sizeOf(contents[0]), conun: sizeOf(actual) });
  }
  return { difference: differences[0], varying, rounded };
}
