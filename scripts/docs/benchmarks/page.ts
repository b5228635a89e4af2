import { heading, type Page } from "../page.ts";
import type { Benchmark, Benchmarks } from "./benchmark.ts";
import { EXECUTION } from "./execution.ts";
import { GAS } from "./gas.ts";
import { JOBS } from "./jobs.ts";
import { OPERATIONS } from "./operations.ts";
import { PAYMENTS } from "./payments.ts";
import { resultsOf, savedBenchmarks } from "./results.ts";
import { tablesOf } from "./tables.ts";

const GROUPS: Readonly<Record<string, Benchmarks>> = {
  Jobs: JOBS,
  "Execution speed": EXECUTION,
  "Gas and disputes": GAS,
  "Workers and services": OPERATIONS,
  Payments: PAYMENTS,
};

const INTRODUCTION = `The latest saved result of every benchmark. Start with [jobs with default options](#jobs-with-default-options), which shows
what you get without tuning. Rows from such jobs are marked **default options**.

Each benchmark ran on one machine, which also hosted any chain, storage and workers that it needed. The figures therefore
include no internet latency, and show overhead rather than the speed-up from many machines.

Each section names the commit that was measured, or the one that saved the result. A figure can differ at later commits. In
particular, figures from before \`a9bed5a9\` (2026-12-29) are for market version 1, and those from before \`5a38c511\` (2026-12-30)
are for an earlier engine for plain Python.

To measure on your machine, run the command of a section. Add \`--save\` to update its file in \`bench/results\`, then run
\`npx -y pnpm@12 build:docs\` to update this page.
`;

/** All figures in bench/results, with the command, commit and hardware of each. */
export const benchmarksPage: Page = {
  file: "docs/reference/benchmarks.md",
  make: () => {
    const unknown = savedBenchmarks().filter((name) => !Object.values(GROUPS).some((group) => name in group));
    if (unknown.length > 0) throw new Error(`describe the benchmark ${unknown.join(", ")} in scripts/docs/benchmarks`);
    const groups = Object.entries(GROUPS).flatMap(([title, group]) => [
      `## ${title}\n`,
      ...Object.entries(group).map(([name, benchmark]) => section(name, benchmark)),
    ]);
    return [heading("Benchmarks"), INTRODUCTION, ...groups].join("\n");
  },
};

function section(name: string, benchmark: Benchmark): string {
  const results = resultsOf(name);
  const { date, commit, cpu, cores, memoryGiB, platform, node } = results.conditions;
  const runs = new Set(
    results.rows.map((row) => `\`${row.commit ?? commit}\` (${row.date ?? date}, ${row.cpu ?? cpu})`),
  );
  const hardware = `${cores} cores, ${memoryGiB} GiB, ${platform}, Node ${node}`;
  return [
    `### ${benchmark.title}\n`,
    `${benchmark.about}\n`,
    `Command: \`npx -y pnpm@12 bench ${name}\`. Commit: ${[...runs].join(", ")}. Machine: ${hardware}.\n`,
    ...tablesOf(benchmark, results),
  ].join("\n");
}
