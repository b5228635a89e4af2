import { cliError } from "../../../errors.ts";
import { wordsOf } from "../../../output/words.ts";
import { likelyCauses } from "./causes.ts";
import { type Comparison, compareRuns, type Difference, type Run } from "./compare.ts";
import { type NativeRun, type NativeTask, runNatively } from "./run.ts";

/** Native runs that must agree before a value counts as stable: a fair coin passes for stable once in 128 checks. */
const MAX_RUNS = 8;
/** Characters of a line that are shown, around its first difference. */
const EXCERPT = 160;

export interface NativeReport extends Comparison {
  readonly runs: number;
  readonly causes: readonly string[];
  /** Of the first native run, if that failed. */
  readonly stderr?: string | undefined;
}

/**
 * Runs a task natively and compares it with the sandbox's run. While they differ, it runs again to find out what is
 * random: at least twice, and more often within the time limit of one run.
 */
export async function checkNatively(task: NativeTask, conun: Run): Promise<NativeReport> {
  const deadline = performance.now() + task.seconds * 1000;
  const first = await runNatively(task);
  const natives: NativeRun[] = [first];
  let comparison = compareRuns(conun, natives);
  while (comparison.difference && natives.length < (performance.now() < deadline ? MAX_RUNS : 2)) {
    natives.push(await runNatively(task));
    comparison = compareRuns(conun, natives);
  }
  const { difference } = comparison;
  return {
    ...comparison,
    difference: difference && excerptOf(difference),
    runs: natives.length,
    causes: difference ? likelyCauses(difference, task.program.source.toString()) : [],
    stderr: first.exit === 0 ? undefined : shown(first.stderr.slice(-1500)),
  };
}

const shown = (text: string): string => wordsOf(Buffer.from(text));

function excerptOf({ native, conun, ...place }: Difference): Difference {
  let same = 0;
  while (same < native.length && native[same] === conun[same]) same++;
  const from = Math.max(0, same - EXCERPT / 2);
  const cut = (line: string): string =>
    `${from > 0 ? "..." : ""}${line.slice(from, from + EXCERPT)}${line.length > from + EXCERPT ? "..." : ""}`;
  return { ...place, native: cut(native), conun: cut(conun) };
}

/** The report in one line. */
export function summaryOf({ difference, varying, rounded }: NativeReport): string {
  if (difference !== undefined) return "different result";
  const parts = [
    varying.length + rounded.length === 0 ? "same result" : "no difference found",
    rounded.length > 0 && `rounding differs in ${rounded.join(", ")}`,
    varying.length > 0 && `values that vary between native runs were not compared in ${varying.join(", ")}`,
  ];
  return shown(parts.filter(Boolean).join("; "));
}

/** @throws CliError PROGRAM_FAILED with the first difference, if there is one. */
export function requireSame(path: string, { difference, causes, stderr }: NativeReport, advice?: string): void {
  if (difference === undefined) return;
  const { part, line, native, conun } = difference;
  // Quotes make differences in white space visible.
  const quote = (text: string): string => (line === undefined ? text : JSON.stringify(text));
  const lines = [
    `${path} gives another result on CONUN than natively: ${part}${line === undefined ? "" : `, line ${line}`}.`,
    `  native: ${quote(native)}`,
    `  CONUN:  ${quote(conun)}`,
    ...(stderr ? ["The native run wrote to standard error:", stderr.replace(/^/gm, "  ")] : []),
  ];
  throw cliError("PROGRAM_FAILED", shown(lines.join("\n")), {
    hint: advice ?? `Check the likely causes. ${causes.join(" ")}`,
    details: { difference, causes },
  });
}
