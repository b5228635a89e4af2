// Which jobs need not run again, because their inputs are those of their last pass.
import type { InputDigests } from "./digest.ts";
import type { Durations } from "./durations.ts";
import type { TestJob } from "./jobs.ts";

/** The tests of the VM, the contracts and the subgraph. Their subjects rarely change. */
const STABLE = /^(vm\/test|subgraph\/test|test\/(solidity|contracts|onchain|conformance|economics|adversary))\//;

/** Files in those folders whose result depends on more than the digest covers. */
const ALWAYS_RUN: readonly string[] = [
  // They test workers or commands too.
  "subgraph/test/history.heavy.test.ts",
  "subgraph/test/network.test.ts",
  "subgraph/test/processes.heavy.test.ts",
  "test/adversary/fleet.test.ts",
  // It tests the installed browsers.
  "vm/test/browsers.test.ts",
  // It reads the comments of generated modules.
  "vm/test/built-files.test.ts",
];

/** Whether a recorded pass can stand for a run of this job. That is never so for a job of `pnpm test`. */
export const isSkippable = ({ name, files: [file], tier }: TestJob): boolean =>
  STABLE.test(file) && !ALWAYS_RUN.includes(file) && (tier !== "unit" || name.startsWith("full:"));

export interface Remaining {
  readonly jobs: readonly TestJob[];
  readonly unchanged: readonly TestJob[];
}

/** Separates the jobs whose inputs have the digest of their last pass. The others keep their order. */
export function withoutUnchanged(all: readonly TestJob[], durations: Durations, digests: InputDigests): Remaining {
  const unchanged = all.filter((job) => {
    const recorded = durations[job.name]?.inputs;
    return isSkippable(job) && recorded !== undefined && recorded === digests.digestOf(job);
  });
  return { jobs: all.filter((job) => !unchanged.includes(job)), unchanged };
}
