// Starts the local network of `conun dev` together with its subgraph: `pnpm dev:graph`.
import { run } from "@conun/cli/internal";
import { startSubgraph } from "./subgraph.ts";

const QUERY = "{ markets { jobCount tasks earned } owners { id stake } }";

process.exitCode = await run(["dev", ...process.argv.slice(2)], async (market, { port, signal }) => {
  const { chain, storage, deployment } = market;
  const { url, lost, stop } = await startSubgraph({ rpc: chain.rpc, storage: storage.url, deployment, port, signal });
  const example = `curl ${url} -H 'content-type: application/json' -d '${JSON.stringify({ query: QUERY })}'`;
  return { url, example, lost, stop };
});
