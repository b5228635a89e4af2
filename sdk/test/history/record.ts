// Writes recorded.json anew, which every change of a query needs. Where graph-node runs:
// `npx -y pnpm@12 exec node --conditions=conun-source sdk/test/history/record.ts`, then `npx -y pnpm@12 format`.

import { writeFile } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import type { Deployment } from "@conun/contracts";
import { createStorageService } from "@conun/storage-node";
import { expect } from "chai";
import { prepareContracts, prepareSubgraph } from "../../../scripts/prepare.ts";
import { startSubgraph } from "../../../subgraph/node/subgraph.ts";
import { until } from "../../../test/lib/until.ts";
import { History } from "../../src/index.ts";
import { Loopback } from "./loopback.ts";
import { common, type Exchange, namesIn, questionsOf, RECORDED, type Recorded } from "./questions.ts";
import { makeWorld } from "./world.ts";

await prepareContracts();
await prepareSubgraph();
await using running = new AsyncDisposableStack();
const service = createStorageService({ dataDir: null });
await service.start();
running.defer(() => service.stop());
const world = await makeWorld(service.storage);
const { anvil, deployment } = world.stage;
running.defer(() => world.stage.stop());
const { signal } = new AbortController();
const place = { rpc: anvil.url, storage: service.url, deployment: deployment as Deployment };
const subgraph = await startSubgraph({ ...place, signal });
running.defer(() => subgraph.stop());

const exchanges: Exchange[] = [];
const between = await Loopback.start(async (request) => {
  const { query: text, variables } = request;
  const headers = { "content-type": "application/json" };
  const response = await fetch(subgraph.url, { method: "POST", headers, body: JSON.stringify(request) });
  const exchange = {
    query: /^query (\w+)/.exec(text)?.[1] ?? "",
    variables,
    answer: (await response.json()) as object,
  };
  if (!exchanges.some((known) => isDeepStrictEqual(known, exchange))) exchanges.push(exchange);
  return exchange.answer;
});
running.defer(() => between.stop());
const history = new History({ ...world.watcher, subgraph: between.url });

// Files are read between blocks. The stranger's job has none.
await until("the subgraph knows the names of jobs", async () => {
  await anvil.request("evm_mine");
  const { jobs } = await history.jobs({ source: "subgraph" });
  return jobs.filter(({ name }) => name !== undefined).length === jobs.length - 1;
});
const block = (await anvil.request("eth_getBlockByNumber", "latest", false)) as Recorded["block"];
await subgraph.reach(Number(block.number));
exchanges.length = 0;

const names = await namesIn(world);
const answers: Record<string, object> = {};
for (const [name, ask] of Object.entries(questionsOf(history, names))) {
  const fromChain = common(await ask({ source: "chain" }));
  expect({ ...common(await ask({ source: "subgraph" })), source: "chain" }, name).to.deep.equal(fromChain);
  answers[name] = fromChain;
}
const recorded: Recorded = { deployment, names, block, exchanges, answers };
await writeFile(RECORDED, `${JSON.stringify(recorded, undefined, 2)}\n`);
