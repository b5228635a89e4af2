import { randomInt } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestJob } from "./jobs.ts";
import { prepareFor } from "./prerequisites.ts";
import { createRecorder } from "./recorder.ts";
import { finalReport, jobReport, totalOf } from "./report.ts";
import { type JobResult, type RunOptions, runJobs } from "./run-jobs.ts";
import { forbidSkips } from "./skips.ts";

export interface ReportedRun extends Pick<RunOptions, "grep" | "bail" | "concurrency" | "startUntil" | "isolated"> {
  readonly verbose: boolean;
  /** Saves each pass in test/durations.json. */
  readonly record: boolean;
}

export const say = (line: string): boolean => process.stdout.write(`${line}\n`);

/** Gives the run a random seed, unless it has one. With a seed, tests also run at their full volume. */
export function useFreshSeed(): void {
  process.env.CONUN_SEED ??= String(randomInt(1, 2 ** 31));
  say(`To repeat a failure: CONUN_SEED=${process.env.CONUN_SEED} pnpm test FILE (for geth:FILE, add --geth)`);
}

/** Builds what the jobs need, runs them in their order, and prints the results. Returns the exit code. */
export async function runAndReport(jobs: readonly TestJob[], options: ReportedRun): Promise<number> {
  const record = options.record ? await createRecorder() : undefined;
  const shared = mkdtempSync(join(tmpdir(), "conun-test-run-"));
  process.env.CONUN_TEST_SHARED = shared;
  // Each test process has an exit handler, which kills its process group.
  process.setMaxListeners(0).once("exit", () => rmSync(shared, { recursive: true, force: true }));
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(130));
  await prepareFor(jobs);

  const results: JobResult[] = [];
  const onResult = async (raw: JobResult): Promise<void> => {
    const result = process.env.CONUN_FORBID_SKIPS
      ? { ...raw, outcome: forbidSkips(raw.job.files[0], raw.outcome) }
      : raw;
    results.push(result);
    await record?.(result);
    say(jobReport(result, options.verbose));
  };
  await runJobs(jobs, { ...options, onResult, splitsCpu: options.verbose, stream: jobs.length === 1 });
  say(finalReport(results, process.uptime()));
  return totalOf(results).failed.length === 0 ? 0 : 1;
}
