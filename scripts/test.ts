// Runs tests: `pnpm test [suite or file ...] [options]`; `--help` lists the options. `test` runs the unit, contract,
// property and smoke tests, `test:integration` and `test:e2e` their tiers, and `test:all` every tier with a fresh seed.
// The last line is `N passed, N failed, N skipped`. The exit code is 1 if a test failed, and 2 for a usage error.
import { parseArgs } from "node:util";
import { main } from "./lib/main.ts";
import { InputDigests } from "./suites/digest.ts";
import { longestFirst, readDurations } from "./suites/durations.ts";
import { atFullVolume } from "./suites/jobs.ts";
import { concurrencyOf } from "./suites/queue.ts";
import { runAndReport, say, useFreshSeed } from "./suites/run-and-report.ts";
import { select } from "./suites/select.ts";
import { TIERS } from "./suites/tiers.ts";
import { withoutUnchanged } from "./suites/unchanged.ts";

const USAGE = `Usage: pnpm test [suite or file ...] [options]

  --tier NAME         ${TIERS.join(", ")}; may be repeated
  --heavy             all tiers, at full volume with a fresh seed
  --ci                only the files that CI runs; skips those whose inputs are unchanged, unless you name some
  --changed [REF]     tests affected by the changes since REF (default: HEAD)
  --grep PATTERN      tests whose title matches
  --geth              run against geth instead of the development chain
  --apart             run in empty network and mount namespaces, without loopback; only for test/hosts
  --jobs N            run exactly N files at once
  --bail              stop after the first failure
  --list              print the selected files and their tiers, and run nothing
  --verbose           also print the output of files that pass, and their CPU time by program
  --record-durations  save the duration and commit of each pass in test/durations.json`;

const FLAG = { type: "boolean", default: false } as const;
const OPTIONS = {
  tier: { type: "string", multiple: true },
  grep: { type: "string" },
  jobs: { type: "string" },
  heavy: FLAG,
  ci: FLAG,
  changed: FLAG,
  geth: FLAG,
  apart: FLAG,
  bail: FLAG,
  list: FLAG,
  verbose: FLAG,
  "record-durations": FLAG,
  help: FLAG,
} as const;

await main(async () => {
  const { values, positionals: names } = parseArgs({ allowPositionals: true, options: OPTIONS });
  if (values.help) return say(USAGE);
  const { grep, bail, verbose, "record-durations": record } = values;
  if (record && grep !== undefined) throw new Error("--record-durations records whole files: leave out --grep");
  const concurrency = concurrencyOf(values.jobs);
  const selection = await select({ ...values, names, tier: values.tier ?? (values.heavy ? TIERS : undefined) });
  const isCiRun = values.ci && names.length === 0 && !values.heavy && process.env.CONUN_SEED === undefined;
  const { jobs, unchanged } = isCiRun
    ? withoutUnchanged(selection.jobs, readDurations(), await InputDigests.open())
    : { jobs: selection.jobs, unchanged: [] };
  if (values.list) for (const { tier, name } of jobs) say(`${tier.padEnd(12)} ${name}`);
  for (const { name } of unchanged) say(`not run, because its inputs are those of its last pass: ${name}`);
  for (const note of selection.notes) say(note);
  if (values.list || jobs.length === 0) return 0;

  if (values.heavy) useFreshSeed();
  const queue = longestFirst(process.env.CONUN_SEED === undefined ? jobs : jobs.map(atFullVolume), readDurations());
  return runAndReport(queue, { grep, bail, verbose, concurrency, record });
}, 2);
