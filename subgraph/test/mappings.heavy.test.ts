import { type Postgres, startPostgres } from "../node/postgres.ts";
import { whyNoGraphNode } from "../node/programs.ts";
import { runCases } from "./lib/gnd-test.ts";
import { batches } from "./mappings/batches.ts";
import { disputes } from "./mappings/disputes.ts";
import { economy } from "./mappings/economy.ts";
import { governance } from "./mappings/governance.ts";
import { intervals } from "./mappings/intervals.ts";
import { manifests } from "./mappings/manifests.ts";
import { pools } from "./mappings/pools.ts";
import { stake } from "./mappings/stake.ts";
import { strangers } from "./mappings/strangers.ts";
import { work } from "./mappings/work.ts";

/** Units of the mappings: events in, entities out, on graph-node's runtime and store. */
describe("Subgraph's mappings", function () {
  this.timeout(600_000);
  const reason = whyNoGraphNode();
  if (reason !== undefined) {
    it.skip(reason);
    return;
  }
  const cases = [
    ...work,
    ...batches,
    ...stake,
    ...pools,
    ...intervals,
    ...disputes,
    ...governance,
    ...economy,
    ...strangers,
    ...manifests,
  ];
  let database: Postgres | undefined;
  let results: ReadonlyMap<string, string | undefined>;

  before(async () => {
    database = await startPostgres({ signal: new AbortController().signal });
    results = await runCases(cases, database.url);
  });
  after(() => database?.stop());

  for (const { name } of cases) {
    it(name, () => {
      const wrong = results.get(name);
      if (wrong !== undefined) throw new Error(wrong);
    });
  }
});
