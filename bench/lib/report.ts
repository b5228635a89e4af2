import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { cpus, totalmem } from "node:os";
import { join, resolve } from "node:path";

/** One measured figure. `goal` is the value to reach (in the direction the unit makes plain), or null without one. */
export interface Row {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  readonly goal: number | null;
  /** The figure under each of several conditions, by their names; `value` and `goal` are of the first. */
  readonly values?: Readonly<Record<string, number>>;
  /** What is to be known about it: where it was found, how it was counted. */
  readonly note?: string;
}

/** What a benchmark returns: an object of rows, and nothing else, so that tools can read it. */
export interface Report {
  readonly rows: readonly Row[];
}

/** A benchmark module bench/<name>.ts exports `run`. `log` is for progress, which goes to stderr. */
export interface BenchContext {
  readonly args: readonly string[];
  readonly signal: AbortSignal;
  log(line: string): void;
}
export type Bench = (context: BenchContext) => Promise<Report>;

/** The conditions under which figures were taken. */
export interface Conditions {
  readonly date: string;
  /** The commit that was measured, with `-dirty` if the work tree had other changes than results. */
  readonly commit: string;
  readonly node: string;
  readonly platform: string;
  readonly cpu: string;
  readonly cores: number;
  readonly memoryGiB: number;
}

function currentCommit(): string {
  const git = (...args: string[]): string =>
    execFileSync("git", args, { cwd: import.meta.dirname, encoding: "utf8" }).trim();
  const changes = git("status", "--porcelain", "--", ":/", ":/!bench/results");
  return `${git("rev-parse", "--short=8", "HEAD")}${changes === "" ? "" : "-dirty"}`;
}

function conditions(): Conditions {
  const processors = cpus();
  return {
    date: new Date().toISOString().slice(0, 10),
    commit: currentCommit(),
    node: process.version,
    platform: `${process.platform}-${process.arch}`,
    cpu: processors[0]?.model.trim() ?? "unknown",
    cores: processors.length,
    memoryGiB: Math.round(totalmem() / 2 ** 30),
  };
}

const digits = (value: number): string => value.toLocaleString("en", { maximumSignificantDigits: 6 });

/** A table for people: figure, unit, goal. */
export function formatTable({ rows }: Report): string {
  const columns = Object.keys(rows[0]?.values ?? { value: 0 });
  const cells = rows.map(({ name, value, values, unit, goal, note }) => [
    name,
    ...columns
      .map((column, i) => (i === 0 ? value : values?.[column]))
      .map((one) => (one === undefined ? "" : digits(one))),
    unit,
    goal === null ? "" : digits(goal),
    note ?? "",
  ]);
  const head = ["figure", ...columns, "unit", "goal", rows.some(({ note }) => note !== undefined) ? "note" : ""];
  const table = [head, ...cells];
  const width = (column: number): number => Math.max(...table.map((line) => line[column]?.length ?? 0));
  const widths = head.map((_, i) => width(i));
  const numeric = new Set([...columns, "goal"].map((name) => head.indexOf(name)));
  return table
    .map((line) =>
      line
        .map((cell, i) => (numeric.has(i) ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0)))
        .join("  ")
        .trimEnd(),
    )
    .join("\n");
}

/** A saved row. It has its own date, commit and processor if it is from an earlier run than the file's conditions. */
export type SavedRow = Row & Partial<Pick<Conditions, "date" | "commit" | "cpu">>;

/** What a results file holds. */
export interface Saved {
  readonly conditions: Conditions;
  readonly rows: readonly SavedRow[];
}

/**
 * Writes <folder>/<name>.json: the rows and the conditions.
 *
 * @param partial Whether only parts of the benchmark ran: the figures of the others stay in the file.
 * @returns The path.
 */
export function writeResult(
  name: string,
  { rows }: Report,
  { partial = false, folder = resolve(import.meta.dirname, "../results") } = {},
): string {
  mkdirSync(folder, { recursive: true });
  const path = join(folder, `${name}.json`);
  const saved: Saved = { conditions: conditions(), rows: partial ? merge(read(path), rows) : rows };
  writeFileSync(path, `${JSON.stringify(saved, undefined, 2)}\n`);
  return path;
}

function read(path: string): Saved | undefined {
  return existsSync(path) ? (JSON.parse(readFileSync(path, "utf8")) as Saved) : undefined;
}

/** Measured rows in the places of the older ones with their names, then those that are new. */
function merge(before: Saved | undefined, rows: readonly Row[]): Saved["rows"] {
  if (before === undefined) return rows;
  const fresh = new Map(rows.map((row) => [row.name, row]));
  const { date, commit, cpu } = before.conditions;
  const all = before.rows.map((row) => fresh.get(row.name) ?? { date, commit, cpu, ...row });
  return [...all, ...rows.filter(({ name }) => before.rows.every((row) => row.name !== name))];
}
