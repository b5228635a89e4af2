// Runs the tests that CI leaves out, least recently passed first: `pnpm test:due [COMMIT] [--minutes N]`. They run at full
// volume with a fresh seed. Each pass is saved in test/durations.json at once, so a stopped run resumes where it was.
// `--list` prints the files that have not passed since COMMIT.
import { parseArgs } from "node:util";
import { main } from "./lib/main.ts";
import { InputDigests } from "./suites/digest.ts";
import { dueJobs, jobsOutsideCi } from "./suites/due.ts";
import { readDurations } from "./suites/durations.ts";
import { readHistory } from "./suites/history.ts";
import { allJobsOf } from "./suites/jobs.ts";
import { concurrencyOf } from "./suites/queue.ts";
import { runAndReport, say, useFreshSeed } from "./suites/run-and-report.ts";
import { isTestFile, testFiles } from "./suites/suites.ts";
import { withoutUnchanged } from "./suites/unchanged.ts";

const USAGE = `Usage: pnpm test:due [COMMIT] [options]

Runs the files outside CI that have not passed since COMMIT (default: HEAD), least recently passed first.
Tests of the VM, the contracts and the subgraph are skipped while their inputs are those of their last pass.

  --minutes N  start no file after N minutes
  --list       print these files, each with its last passing commit, and run nothing
  --unchanged  also run the files whose inputs are unchanged
  --jobs N     run exactly N files at once
  --verbose    also print the output of files that pass`;

const FLAG = { type: "boolean", default: false } as const;
const OPTIONS = {
  minutes: { type: "string" },
  jobs: { type: "string" },
  list: FLAG,
  unchanged: FLAG,
  verbose: FLAG,
  help: FLAG,
} as const;

function deadlineOf(minutes: string | undefined): number | undefined {
  if (minutes === undefined) return undefined;
  if (!(Number(minutes) > 0)) throw new Error(`--minutes takes a positive number, not "${minutes}"`);
  return Date.now() + Number(minutes) * 60_000;
}

await main(async () => {
  const { values, positionals } = parseArgs({ allowPositionals: true, options: OPTIONS });
  if (values.help) return say(USAGE);
  const [since = "HEAD", ...others] = positionals;
  if (positionals.some(isTestFile))
    throw new Error("test:due chooses its files. To name them, use `pnpm test FILE ...`");
  if (others.length > 0) throw new Error("test:due takes one commit");
  const startUntil = deadlineOf(values.minutes);
  const concurrency = concurrencyOf(values.jobs);
  const durations = readDurations();
  const outsideCi = jobsOutsideCi(allJobsOf(testFiles()));
  const due = dueJobs(outsideCi, durations, await readHistory(since));
  const { jobs, unchanged } = values.unchanged
    ? { jobs: due, unchanged: [] }
    : withoutUnchanged(due, durations, await InputDigests.open());
  if (values.list) for (const { name } of jobs) say(`${(durations[name]?.passed ?? "unknown").padEnd(9)} ${name}`);
  process.stderr.write(`${due.length} of ${outsideCi.length} files outside CI have not passed since ${since}.\n`);
  if (unchanged.length > 0) {
    process.stderr.write(`${unchanged.length} of them are skipped as unchanged. --unchanged runs them too.\n`);
  }
  if (values.list || jobs.length === 0) return 0;

  useFreshSeed();
  return runAndReport(jobs, { concurrency, startUntil, verbose: values.verbose, record: true, isolated: true });
}, 2);
