// A test file's tier follows from what it needs. Only `SLOW` and `DEFERRED` go by time.
import { DEFERRED } from "./deferred.ts";
import { usesAny } from "./fixtures.ts";

export const TIERS = ["unit", "integration", "e2e", "soak"] as const;
export type Tier = (typeof TIERS)[number];

/** A real job and a real dispute, with chain, storage and workers as processes. They run with the unit tests. */
export const SMOKE: readonly string[] = ["test/scenarios/commands.test.ts", "test/scenarios/dispute-processes.test.ts"];

/** Tests of the contracts alone. They run with the unit tests even if they start a chain. */
const CONTRACT_TESTS = /^test\/(solidity|contracts|onchain|economics|adversary)\//;

/** Modules that start a chain, a server, a container or one of our commands. */
const SERVICES: readonly string[] = [
  "@conun/storage-node",
  "cli/src/local/anvil.ts",
  "cli/src/local/market.ts",
  "subgraph/test/lib/indexed.ts",
  "test/lib/anvil.ts",
  "test/lib/command.ts",
  "test/lib/podman.ts",
  "worker-node/test/lib/postgres.ts",
];

/** Integration tests that import no service: they need a chain, compiler, script engine, desktop service or built app. */
const EXTERNAL_TOOLS: readonly string[] = [
  "cli/test/chain.test.ts",
  "cli/test/engines.test.ts",
  "cli/test/founding.test.ts",
  "cli/test/guard.test.ts",
  "cli/test/program.test.ts",
  "scripts/test/conun.test.ts",
  "sdk/test/mirrors.test.ts",
  "sdk/test/programs.test.ts",
  "sdk/test/script-behaviour.test.ts",
  "sdk/test/scripts.test.ts",
  "sdk/test/snapshots.test.ts",
  "worker-node/test/idle/logind.test.ts",
  "worker-node/test/idle/sources.test.ts",
  "worker-node/test/web/serve-app.test.ts",
];

/** Files that need only Node, but do not fit into the budget of `pnpm test`. CI runs them with the integration tests. */
const SLOW: readonly string[] = [
  "cli/test/wallet.test.ts",
  "test/conformance/conformance.test.ts",
  "test/onchain/fuzz.test.ts",
  "vm/test/built-files.test.ts",
  "vm/test/machine/machine.test.ts",
];

/** Modules that start a browser, or geth and CometBFT. */
const END_TO_END: readonly string[] = ["test/lib/browsers.ts", "network-node/test/lib/network.ts"];

/** Files that repeat at volume, or for every case, what another tier checks once. */
const SOAK: readonly string[] = [
  "cli/test/million.heavy.test.ts",
  "examples/test/ffmpeg.heavy.test.ts",
  "examples/test/pytorch.heavy.test.ts",
  "pay-node/test/crowd.heavy.test.ts",
  "sdk/test/reader-1.heavy.test.ts",
  "sdk/test/reader-2.heavy.test.ts",
  "subgraph/test/history.heavy.test.ts",
  "test/chaos/chaos.heavy.test.ts",
  "test/onchain/whole-c.heavy.test.ts",
  "test/onchain/whole-compiled.heavy.test.ts",
  "test/onchain/whole-floats.heavy.test.ts",
  "test/onchain/whole-instructions.heavy.test.ts",
  "test/onchain/whole-malformed.heavy.test.ts",
  "test/onchain/whole-random.heavy.test.ts",
  "test/scenarios/dispute-lies.heavy.test.ts",
  "test/scenarios/dispute-processes.heavy.test.ts",
  "test/scenarios/git-install-npm.heavy.test.ts",
  "test/scenarios/git-install-pip.heavy.test.ts",
  "vm/test/instrument/random-1.heavy.test.ts",
  "vm/test/instrument/random-2.heavy.test.ts",
  "vm/test/instrument/random-3.heavy.test.ts",
  "vm/test/instrument/random-4.heavy.test.ts",
  "vm/test/machine/c-programs.heavy.test.ts",
  "vm/test/machine/numbers.heavy.test.ts",
  "worker-node/test/crash.heavy.test.ts",
  "worker-node/test/gaps.heavy.test.ts",
];

export function tierOf(file: string): Tier {
  if (SOAK.includes(file)) return "soak";
  if (file.endsWith(".heavy.test.ts") || usesAny(file, END_TO_END)) return "e2e";
  if (SLOW.includes(file) || DEFERRED.includes(file)) return "integration";
  if (SMOKE.includes(file) || CONTRACT_TESTS.test(file)) return "unit";
  return EXTERNAL_TOOLS.includes(file) || usesAny(file, SERVICES) ? "integration" : "unit";
}
