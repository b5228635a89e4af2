/**
 * What `pnpm test:geth` plays on a real node, in lanes that run beside one another and take about as long. Any other file
 * can be named whose tests leave the chain's time and blocks alone.
 */
export const GETH_LANES: readonly (readonly string[])[] = [
  [
    "test/scenarios/defaults.heavy.test.ts",
    "test/scenarios/commands.test.ts",
    "pay-node/test/x402/schemes.test.ts",
    "pay-node/test/guarantee/customers.test.ts",
  ],
  ["test/scenarios/market.test.ts", "test/scenarios/dispute-blocks.heavy.test.ts", "worker-node/test/worker.test.ts"],
  ["new", "jobs", "disputes", "economy"].map((name) => `app/test/browser/${name}.heavy.test.ts`),
];
