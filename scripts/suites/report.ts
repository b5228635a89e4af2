import { add, NOTHING, type Outcome, summaryLine } from "./outcome.ts";
import type { JobResult } from "./run-jobs.ts";
import { suiteOf } from "./suites.ts";

export const totalOf = (results: readonly JobResult[]): Outcome =>
  results.reduce((sum, { outcome }) => add(sum, outcome), NOTHING);

/** Programs below this are left out of a job's report. */
const LEAST_CPU_SECONDS = 0.1;

function programLines(cpuByProgram: ReadonlyMap<string, number> = new Map()): string[] {
  return [...cpuByProgram]
    .filter(([, seconds]) => seconds >= LEAST_CPU_SECONDS)
    .sort(([, a], [, b]) => b - a)
    .map(([program, seconds]) => `${seconds.toFixed(1).padStart(22)} CPU    ${program}`);
}

/** One line per job, followed by its output if a test failed or was skipped. */
export function jobReport({ job, outcome, seconds, cpu, cpuByProgram, output }: JobResult, verbose: boolean): string {
  const status = outcome.failed.length > 0 ? "FAILED" : outcome.skipped > 0 ? "skip" : "ok";
  const used = cpu === undefined ? "" : ` ${cpu.toFixed(1).padStart(6)} CPU`;
  const line = `${status.padEnd(6)} ${seconds.toFixed(1).padStart(6)} s${used}  ${job.name} (${summaryLine(outcome)})`;
  const summary = [line, ...programLines(cpuByProgram)].join("\n");
  return output === "" || (status === "ok" && !verbose) ? summary : `${summary}\n${output}`;
}

const EXCERPT_LINES = 20;

/** The start of a message: often only the end of a CI log is kept, and the cause has to be there. */
const excerptOf = (message: string): string =>
  message
    .split("\n")
    .filter((line) => line.trim() !== "")
    .slice(0, EXCERPT_LINES)
    .map((line) => line.slice(0, 300))
    .join("\n    ");

/** Totals per suite, the failures, and the summary line. */
export function finalReport(results: readonly JobResult[], seconds: number): string {
  const suites = [...Map.groupBy(results, ({ job }) => suiteOf(job.files[0]))].map(
    ([suite, own]) => `${suite.padEnd(12)} ${summaryLine(totalOf(own))}`,
  );
  const failures = results.flatMap(({ job, outcome }) =>
    outcome.failed.map(({ title, message }) => {
      // Mocha has printed the whole message of a failed test, but nobody has printed that of a leak.
      return `- ${job.name}: ${title}: ${title === "clean-up" ? message : excerptOf(message)}`;
    }),
  );
  const failed = failures.length > 0 ? ["", "Failed:", ...failures] : [];
  return ["", ...suites.sort(), ...failed, "", `Took ${Math.round(seconds)} s`, summaryLine(totalOf(results))].join(
    "\n",
  );
}
