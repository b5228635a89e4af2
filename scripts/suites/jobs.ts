import { usesAny } from "./fixtures.ts";
import { suiteOf } from "./suites.ts";
import type { Mode } from "./test-process.ts";
import { type Tier, tierOf } from "./tiers.ts";

/** What is scheduled: one Mocha file, or all selected Solidity files, which compile together. */
export interface TestJob {
  /** The file's path, or `solidity`; with the prefix `geth:` against geth, and `full:` at its full volume. */
  readonly name: string;
  readonly files: readonly [string, ...string[]];
  readonly mode: Mode;
  readonly tier: Tier;
}

/** Files that also run against geth, where transactions share blocks. They must not set the chain's time. */
export const ON_GETH: readonly string[] = [
  ...["new", "jobs", "disputes", "economy"].map((name) => `app/test/browser/${name}.heavy.test.ts`),
  "pay-node/test/guarantee/customers.test.ts",
  "pay-node/test/x402/schemes.test.ts",
  "test/scenarios/commands.test.ts",
  "test/scenarios/defaults-contention.heavy.test.ts",
  "test/scenarios/defaults.heavy.test.ts",
  "test/scenarios/dispute-blocks.heavy.test.ts",
  "test/scenarios/market.test.ts",
  "worker-node/test/worker.test.ts",
];

function usualModeOf(file: string): Mode {
  if (suiteOf(file) === "hosts") return "namespaces";
  return usesAny(file, ["test/lib/simulation/simulation.ts"]) ? "simulation" : "mocha";
}

/** @param mode Overrides how Mocha files run. */
export function jobsOf(files: readonly string[], mode?: "geth" | "namespaces"): TestJob[] {
  const { solidity = [], mocha = [] } = Object.groupBy(files, (file) => (file.endsWith(".sol") ? "solidity" : "mocha"));
  const jobs = mocha.map((file): TestJob => {
    if (mode === "geth") return { name: `geth:${file}`, files: [file], mode, tier: "e2e" };
    return { name: file, files: [file], mode: mode ?? usualModeOf(file), tier: tierOf(file) };
  });
  const [first, ...others] = solidity;
  if (first !== undefined)
    jobs.unshift({ name: "solidity", files: [first, ...others], mode: "solidity", tier: "unit" });
  return jobs;
}

/** Every way in which these files run: on their usual chain, and against geth where they do. */
export function allJobsOf(files: readonly string[]): TestJob[] {
  const onGeth = files.filter((file) => ON_GETH.includes(file));
  return [...jobsOf(files), ...jobsOf(onGeth, "geth")];
}

/** Whether the job tries more generated cases when `CONUN_SEED` is set. */
export const hasFullVolume = ({ mode, files }: TestJob): boolean =>
  mode === "solidity" || usesAny(files[0], ["test/lib/volume.ts"]);

/** The job as it runs when `CONUN_SEED` is set. More cases take longer, so they are recorded under another name. */
export const atFullVolume = (job: TestJob): TestJob =>
  hasFullVolume(job) ? { ...job, name: `full:${job.name}` } : job;
