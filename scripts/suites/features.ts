// The end-to-end tests that CI runs for every change. The scheduled workflow runs all of them.
import type { TestJob } from "./jobs.ts";

/** A job's name, or its name and a pattern for the titles of the tests to run. */
type Entry = string | readonly [name: string, grep: string];

const browser = (name: string): string => `app/test/browser/${name}.heavy.test.ts`;
const scenario = (name: string): string => `test/scenarios/${name}.heavy.test.ts`;
/** Without the demo, which has stages of its own, and without the compilations that check every declaration file. */
const INSTALLED_PACKAGES: Entry = [scenario("packages"), "^(?!.*(conun demo|tsc's defaults))"];

/**
 * For each page of the manual (under docs/) that describes a feature, the tests that use the feature from end to end.
 * Some are integration tests, which CI runs in any case.
 */
export const FEATURES: Readonly<Record<string, readonly Entry[]>> = {
  "start/first-job": [`geth:${scenario("defaults")}`],
  "start/first-worker": ["test/scenarios/commands.test.ts"],
  "start/install": [INSTALLED_PACKAGES, "scripts/test/release.heavy.test.ts"],
  "concepts/determinism": ["vm/test/browsers.test.ts"],
  "concepts/fraud-proofs": [`geth:${scenario("dispute-blocks")}`],
  "concepts/lifecycle": [`geth:${scenario("defaults")}`],
  "concepts/trust-model": ["test/scenarios/dispute-processes.test.ts"],
  "guides/app": [`geth:${browser("new")}`, browser("hosting")],
  "guides/compiled": ["cli/test/compiled.heavy.test.ts"],
  "guides/containers": [["cli/test/containers.heavy.test.ts", "in an honest pool"]],
  "guides/disputes": [`geth:${browser("disputes")}`, "cli/test/dispute.test.ts"],
  "guides/failures": [["cli/test/again.heavy.test.ts", "retry posts"]],
  "guides/governance": [`geth:${browser("economy")}`],
  "guides/inputs": ["cli/test/local.test.ts"],
  "guides/jobs": [`geth:${scenario("defaults")}`],
  "guides/long-tasks": [
    [scenario("long-tasks"), "100 segments|pauses|forged|(program|cpp|py) goes on from its checkpoints|in the plan"],
  ],
  "guides/pipelines": [`geth:${scenario("defaults")}`],
  "guides/pools": ["cli/test/pool.test.ts", "sdk/test/pools.test.ts"],
  "guides/pricing": ["cli/test/no-options.test.ts"],
  "guides/private-jobs": [
    [scenario("private-jobs"), "refused before|run WebAssembly|run containers|outsider|no plaintext"],
  ],
  "guides/programs": [
    "cli/test/program.test.ts",
    ["cli/test/native.heavy.test.ts", "Python the same|overflow in C|without the flag|time limit"],
    // Each JavaScript program is packed alone, so one of each topic runs. `python-numpy` covers numpy and pandas.
    [
      "test/differential/differential.heavy.test.ts",
      "CONUN (python|c),|exit handlers|order of ticks|BigInt|overflow that|Math.random|date arithmetic|typed arrays written",
    ],
  ],
  "guides/programs-by-name": ["cli/test/named-program.heavy.test.ts"],
  "guides/python": [[scenario("python"), "strictly typed|unit tests|example"]],
  "guides/python-packages": [[scenario("python-numpy"), "manual's example|has the versions"]],
  "guides/scripting": ["cli/test/local.test.ts"],
  "guides/solidity": [INSTALLED_PACKAGES],
  "guides/subgraph": ["subgraph/test/network.test.ts"],
  "guides/token": [`geth:${browser("economy")}`, "cli/test/economy.test.ts"],
  "guides/typescript": ["test/docs.test.ts", "sdk/test/browsers.test.ts"],
  "guides/typescript-chain": ["test/docs.test.ts"],
  "guides/verification": [["cli/test/checks.heavy.test.ts", "forty tasks"]],
  "guides/wallets": [browser("wallet"), "cli/test/signer.test.ts"],
  "operate/challenges": [`geth:${scenario("dispute-blocks")}`],
  "operate/containers": ["worker-node/test/containers.test.ts"],
  "operate/closed-network": ["network-node/test/access.test.ts", "network-node/test/coin.test.ts"],
  "operate/data-centre": ["worker-node/test/takeover.heavy.test.ts"],
  "operate/deployment": ["test/contracts/rehearsal.heavy.test.ts"],
  "operate/desktop": [browser("worker-page")],
  "operate/earnings": ["worker-node/test/cli.test.ts"],
  "operate/fleet": ["worker-node/test/fleet/fleet.test.ts", "worker-node/test/commands/seat.test.ts"],
  "operate/home": ["worker-node/test/idle/worker.test.ts"],
  "operate/monitoring": ["worker-node/test/monitor/worker.test.ts"],
  "operate/network-maintenance": [
    "cli/test/members.heavy.test.ts",
    ["test/hosts/faults.heavy.test.ts", "is killed|undone no block"],
    "network-node/test/upkeep.test.ts",
    "test/released/validator.heavy.test.ts",
  ],
  "operate/phones": [browser("phones")],
  "operate/private-network": [
    [scenario("own-network"), "is founded|pays a new worker|resumes after"],
    "cli/test/takeover.test.ts",
    "pay-node/test/nginx-validator.heavy.test.ts",
    ...["chain", "coin", "engine-output", "gateway", "reach"].map((name) => `network-node/test/${name}.test.ts`),
  ],
  "operate/storage": ["test/scenarios/storage-group.test.ts", "sdk/test/storage/kubo.heavy.test.ts"],
  "operate/worker": ["test/scenarios/commands.test.ts", "worker-node/test/installation/update.heavy.test.ts"],
  "payments/channels": [browser("pay")],
  "payments/payouts": ["cli/test/pay-list.test.ts"],
  "payments/web-shop": ["cli/test/pay-shop.test.ts"],
  "payments/x402": [["cli/test/demo-pay.heavy.test.ts", "all five scenes"], "pay-node/test/x402/schemes.test.ts"],
};

/** Each listed job with its pattern, if it has one. */
export const FEATURE_JOBS: ReadonlyMap<string, string | undefined> = new Map(
  Object.values(FEATURES).flatMap((entries) =>
    entries.map((entry): readonly [string, string | undefined] =>
      typeof entry === "string" ? [entry, undefined] : entry,
    ),
  ),
);

export const featureJobs = (jobs: readonly TestJob[]): TestJob[] =>
  jobs.filter(({ name }) => FEATURE_JOBS.has(name)).map((job) => ({ ...job, grep: FEATURE_JOBS.get(job.name) }));
