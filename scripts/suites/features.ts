// The tests that CI runs from end to end for every change. `pnpm test:due` runs the other end-to-end tests.

const browser = (name: string): string => `app/test/browser/${name}.heavy.test.ts`;
const scenario = (name: string): string => `test/scenarios/${name}.heavy.test.ts`;

/**
 * For each page of the manual (under docs/) that describes a feature, the jobs that use the feature from end to end.
 * Some are integration tests.
 */
export const FEATURES: Readonly<Record<string, readonly string[]>> = {
  "start/earn": [scenario("earn"), "worker-node/test/commands/public-node.test.ts"],
  "start/first-job": [`geth:${scenario("defaults")}`, "test/guides/local.heavy.test.ts"],
  "start/first-worker": ["test/scenarios/commands.test.ts"],
  "start/install": [scenario("packages"), "scripts/test/release.heavy.test.ts"],
  "start/lab": [scenario("lab"), "test/guides/lab.heavy.test.ts"],
  // Joining on the page and updating are the same on Linux. Wine runs outside CI, in `test:windows`.
  "start/windows": [scenario("lab"), "scripts/test/release.heavy.test.ts"],
  "concepts/determinism": ["vm/test/browsers.test.ts"],
  "concepts/fraud-proofs": [`geth:${scenario("defaults")}`],
  "concepts/lifecycle": [`geth:${scenario("defaults")}`],
  "concepts/trust-model": ["test/scenarios/dispute-processes.test.ts"],
  "guides/app": [browser("journeys")],
  "guides/compiled": ["cli/test/journeys.heavy.test.ts", "test/differential/c.heavy.test.ts"],
  "guides/data": ["cli/test/containers.heavy.test.ts"],
  "guides/containers": [
    "cli/test/containers.heavy.test.ts",
    "sdk/test/container-reuse.heavy.test.ts",
    "sdk/test/environment-images.heavy.test.ts",
    "test/differential/containers/ci.heavy.test.ts",
  ],
  "guides/disputes": ["cli/test/dispute.test.ts"],
  "guides/failures": ["test/guarantees/ci.heavy.test.ts", "cli/test/journeys.heavy.test.ts"],
  "guides/governance": ["cli/test/economy.test.ts"],
  "guides/inputs": ["cli/test/local.test.ts"],
  "guides/jobs": [`geth:${scenario("defaults")}`],
  "guides/long-tasks": [scenario("long-tasks")],
  "guides/pipelines": [`geth:${scenario("defaults")}`],
  "guides/pools": ["cli/test/pool.test.ts", "sdk/test/pools.test.ts"],
  "guides/pricing": ["cli/test/no-options.test.ts"],
  "guides/private-jobs": [scenario("private-jobs")],
  "guides/programs": [
    "cli/test/no-options.test.ts",
    "cli/test/native.heavy.test.ts",
    "test/differential/python.heavy.test.ts",
  ],
  "guides/programs-by-name": ["cli/test/journeys.heavy.test.ts"],
  "guides/python": [scenario("python-installed"), scenario("python")],
  "guides/python-packages": [scenario("python-numpy")],
  "guides/scripting": ["cli/test/local.test.ts"],
  "guides/snakemake": ["test/guides/lab.heavy.test.ts"],
  "guides/solidity": [scenario("packages")],
  "guides/subgraph": ["subgraph/test/network.test.ts"],
  "guides/token": ["cli/test/economy.test.ts"],
  "guides/training": [scenario("lab-training"), "sdk/test/container-checkpoints.heavy.test.ts"],
  "guides/typescript": ["test/docs.test.ts"],
  "guides/typescript-chain": ["test/docs.test.ts"],
  "guides/verification": ["cli/test/checks.heavy.test.ts"],
  "guides/wallets": [browser("journeys"), "cli/test/signer.test.ts"],
  "operate/challenges": ["test/scenarios/dispute-processes.test.ts"],
  "operate/containers": ["worker-node/test/containers.test.ts"],
  "operate/closed-network": ["network-node/test/coin.test.ts", "test/released/closed.heavy.test.ts"],
  "operate/data-centre": ["worker-node/test/takeover.heavy.test.ts"],
  "operate/deployment": ["test/contracts/public-deployment.heavy.test.ts"],
  "operate/desktop": [browser("worker-page")],
  "operate/earnings": ["worker-node/test/cli.test.ts"],
  "operate/fleet": ["worker-node/test/fleet/fleet.test.ts", "worker-node/test/commands/seat.test.ts"],
  "operate/home": ["worker-node/test/idle/worker.test.ts"],
  "operate/monitoring": ["worker-node/test/monitor/worker.test.ts"],
  "operate/network-maintenance": [
    "cli/test/members.heavy.test.ts",
    "network-node/test/upkeep.test.ts",
    "test/released/validator.heavy.test.ts",
  ],
  "operate/open-network": [scenario("own-network"), browser("phones")],
  "operate/phones": [browser("phones")],
  "operate/private-network": [scenario("own-network"), "cli/test/validator-service.heavy.test.ts"],
  "operate/public-fleet": [scenario("earn")],
  "operate/storage": ["test/scenarios/storage-group.test.ts", "sdk/test/storage/kubo.heavy.test.ts"],
  "operate/upgrade": [
    "test/released/closed.heavy.test.ts",
    "test/released/lab.heavy.test.ts",
    "test/released/trusted-lab.heavy.test.ts",
    "worker-node/test/installation/update.heavy.test.ts",
  ],
  "operate/worker": ["test/scenarios/commands.test.ts", "worker-node/test/installation/update.heavy.test.ts"],
  "payments/channels": ["cli/test/demo-pay.heavy.test.ts"],
  "payments/payouts": ["cli/test/pay-list.test.ts"],
  "payments/web-shop": ["cli/test/pay-shop.test.ts"],
  "payments/x402": ["cli/test/demo-pay.heavy.test.ts", "pay-node/test/x402/schemes.test.ts"],
};

export const FEATURE_JOBS: ReadonlySet<string> = new Set(Object.values(FEATURES).flat());
