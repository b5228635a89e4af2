import { type Postgres, startPostgres } from "../../node/postgres.ts";
import { whyNoGraphNode } from "../../node/programs.ts";
import type { Case } from "./cases.ts";
import { runCases } from "./gnd-test.ts";

/** Units of the mappings: events in, entities out, on graph-node's runtime and store. */
export function describeMappings(topic: string, cases: readonly Case[]): void {
  describe(`Subgraph's mappings: ${topic}`, function () {
    this.timeout(600_000);
    const reason = whyNoGraphNode();
    if (reason !== undefined) {
      it.skip(reason);
      return;
    }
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
}
