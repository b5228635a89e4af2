// Which jobs CI runs for every change. `pnpm test:due` runs the others.
import { FEATURE_JOBS } from "./features.ts";
import type { TestJob } from "./jobs.ts";

/** Integration files that do not fit into the budget. */
export const DEFERRED: readonly string[] = [
  // Generated cases for the VM and the contracts, beyond those in CI
  "test/adversary/adversary.test.ts",
  "test/contracts/deploy.test.ts",
  "test/economics/economics.test.ts",
  "vm/test/fuzz/fuzz.test.ts",
  "vm/test/instrument/determinism.test.ts",
  "vm/test/machine/programs.test.ts",
  // Scripts on the engines, beyond the differential tests in CI
  "sdk/test/programs.test.ts",
  // Further faults and races on a market
  "sdk/test/dispute/player.test.ts",
  "sdk/test/dispute/shared.test.ts",
  "sdk/test/reader.test.ts",
  "sdk/test/services.test.ts",
  "test/scenarios/dispute-demands.test.ts",
  "test/scenarios/dispute-games.test.ts",
  "test/scenarios/dispute-lies.test.ts",
  "test/scenarios/hardforks.test.ts",
  "test/scenarios/idle.test.ts",
  "test/scenarios/market.test.ts",
  "test/scenarios/storage.test.ts",
  "test/scenarios/worker-reorg.test.ts",
  "worker-node/test/crash.test.ts",
  "worker-node/test/delivery.test.ts",
  "worker-node/test/dispute.test.ts",
  "worker-node/test/every-job-ends.test.ts",
  "worker-node/test/gaps.test.ts",
  "worker-node/test/reward-claims.test.ts",
  "worker-node/test/timed-seeds.test.ts",
  "worker-node/test/turns.test.ts",
  // Commands under unusual conditions
  "cli/test/files.test.ts",
  "cli/test/memory.test.ts",
  "cli/test/proxy.test.ts",
];

export const isInCi = ({ name, tier }: TestJob): boolean =>
  FEATURE_JOBS.has(name) || tier === "unit" || (tier === "integration" && !DEFERRED.includes(name));
