// Runs tests: `pnpm test [suite or file ...] [options]`; `--help` lists the options. `test` runs the unit, contract,
// property and smoke tests, `test:integration` and `test:e2e` their tiers, and `test:all` every tier with random seeds.
// The last line is `N passed, N failed, N skipped`. The exit code is 1 if a test failed, and 2 for a usage error.
import { mkdtempSync, rmSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { main } from "./lib/main.ts";
import { longestFirst, readDurations, recordDurations } from "./suites/durations.ts";
import { prepareFor } from "./suites/prerequisites.ts";
import { type Concurrency, idleCpuProbe } from "./suites/queue.ts";
import { finalReport, jobReport, totalOf } from "./suites/report.ts";
import { type JobResult, runJobs } from "./suites/run-jobs.ts";
import { select } from "./suites/select.ts";
import { forbidSkips } from "./suites/skips.ts";
import { TIERS } from "./suites/tiers.ts";

const USAGE = `Usage: pnpm test [suite or file ...] [options]

  --tier NAME         ${TIERS.join(", ")}; may be repeated
  --heavy             all tiers, with random seeds
  --features          the end-to-end tests that CI runs
  --changed [REF]     tests affected by the changes since REF (default: HEAD)
  --grep PATTERN      tests whose title matches
  --geth              run against geth instead of the development chain
  --apart             run in new network and mount namespaces
  --jobs N            run exactly N files at once
  --bail              stop after the first failure
  --list              print the selected files and their tiers, and run nothing
  --verbose           also print the output of files that pass
  --record-durations  update test/durations.json, which orders the files`;

const FLAG = { type: "boolean", default: false } as const;
const OPTIONS = {
  tier: { type: "string", multiple: true },
  grep: { type: "string" },
  jobs: { type: "string" },
  heavy: FLAG,
  features: FLAG,
  changed: FLAG,
  geth: FLAG,
  apart: FLAG,
  bail: FLAG,
  list: FLAG,
  verbose: FLAG,
  "record-durations": FLAG,
  help: FLAG,
} as const;

/** A bound for machines with many cores: a test process with its servers takes about a gigabyte. */
const MAX_JOBS = 12;

const say = (line: string): boolean => process.stdout.write(`${line}\n`);

function concurrencyOf(jobs: string | undefined): Concurrency {
  if (jobs !== undefined && !/^[1-9]\d*$/.test(jobs)) throw new Error(`--jobs takes a positive integer, not "${jobs}"`);
  const limit = (count: number): number => Number(jobs ?? Math.min(count, MAX_JOBS));
  const cores = availableParallelism();
  return { min: limit(cores + 1), max: limit(4 * cores), intervalMs: 2000, hasIdleCpu: idleCpuProbe(0.3) };
}

await main(async () => {
  const began = Date.now();
  const { values, positionals: names } = parseArgs({ allowPositionals: true, options: OPTIONS });
  if (values.help) return say(USAGE);
  const concurrency = concurrencyOf(values.jobs);
  const { jobs, notes } = await select({ ...values, names, tier: values.tier ?? (values.heavy ? TIERS : undefined) });
  if (values.list) for (const { tier, name } of jobs) say(`${tier.padEnd(12)} ${name}`);
  for (const note of notes) say(note);
  if (values.list || jobs.length === 0) return 0;

  if (values.heavy) process.env.CONUN_SEED ??= "random";
  const shared = mkdtempSync(join(tmpdir(), "conun-test-run-"));
  process.env.CONUN_TEST_SHARED = shared;
  // Each test process has an exit handler, which kills its process group.
  process.setMaxListeners(0).once("exit", () => rmSync(shared, { recursive: true, force: true }));
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(130));
  await prepareFor(jobs);

  const results: JobResult[] = [];
  const onResult = (result: JobResult): void => {
    const outcome = process.env.CONUN_FORBID_SKIPS ? forbidSkips(result.job.name, result.outcome) : result.outcome;
    results.push({ ...result, outcome });
    say(jobReport({ ...result, outcome }, values.verbose));
  };
  const { grep, bail } = values;
  await runJobs(longestFirst(jobs, readDurations()), { grep, bail, concurrency, onResult, stream: jobs.length === 1 });
  if (values["record-durations"]) {
    const complete = results.filter(({ outcome }) => outcome.failed.length + outcome.skipped === 0);
    recordDurations(Object.fromEntries(complete.map(({ job, seconds }) => [job.name, seconds])));
  }
  say(finalReport(results, (Date.now() - began) / 1000));
  return totalOf(results).failed.length === 0 ? 0 : 1;
}, 2);
