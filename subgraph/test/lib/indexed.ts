import { join, resolve } from "node:path";
import { Market } from "../../../test/lib/market.ts";
import { until } from "../../../test/lib/until.ts";
import { ask } from "../../node/ask.ts";
import { copySubgraph } from "../../node/copy.ts";
import { type GraphNode, startGraphNode } from "../../node/graph-node.ts";
import { startPostgres } from "../../node/postgres.ts";

const BUILD = resolve(import.meta.dirname, "../../build");
const NETWORK = "local";
/** Seconds in which the subgraph comes to the chain's head, on a busy machine. */
const TIMEOUT = 120;

/** Seconds that honest players never come near. */
const CLOCKS = { answerFloor: 900, gameFloor: 1800 } as const;

/** A market whose chain the real graph-node indexes while things happen. */
export interface Indexed {
  readonly market: Market;
  /** Where the subgraph answers, once it does. */
  readonly url: Promise<string>;
  /** Waits until the subgraph is at the chain's newest block; its number and hash. */
  caughtUp(): Promise<{ readonly number: number; readonly hash: string }>;
  stop(): Promise<void>;
}

/** Opens a market; the subgraph starts beside it. Blocks come with transactions only: nothing moves while it is read. */
export async function openIndexed(): Promise<Indexed> {
  const starting = new AbortController();
  const { signal } = starting;
  const opening = Market.open({ minWindow: 10 }, CLOCKS);
  const database = startPostgres({ signal });
  database.catch(() => undefined);
  const market = await opening;
  await market.request("evm_setIntervalMining", 0);
  await market.request("evm_setAutomine", true);
  const log: string[] = [];
  const start = async (): Promise<GraphNode> => {
    const { deployment, folder, storage } = market;
    const copy = { build: BUILD, folder: join(folder, "subgraph"), deployment, network: NETWORK };
    const manifest = await copySubgraph(copy);
    const places = { rpc: market.node.url, ipfs: storage.url, postgres: (await database).url };
    return startGraphNode({ ...places, manifest, network: NETWORK, signal, log: (line) => log.push(line) });
  };
  const node = start();
  node.catch(() => undefined);
  const context = () => log.filter((line) => /WARN|ERRO|CRIT/.test(line)).join("\n");

  return {
    market,
    url: node.then(({ url }) => url),
    async caughtUp() {
      const { url, status } = await node;
      const head = (await market.request("eth_getBlockByNumber", "latest", false)) as { number: string; hash: string };
      await until(
        `the subgraph is at block ${Number(head.number)}`,
        async () => {
          const { data } = await ask<Meta>(url, "{ _meta { block { hash } } }");
          if (data?._meta.block.hash === head.hash) return true;
          const { health, error } = await status();
          if (health === "failed") throw new Error(`The subgraph failed: ${error}\n${context()}`);
          return false;
        },
        { seconds: TIMEOUT, context },
      );
      return { number: Number(head.number), hash: head.hash };
    },
    async stop() {
      starting.abort();
      await node.then((running) => running.stop()).catch(() => undefined);
      await database.then((running) => running.stop()).catch(() => undefined);
      await market.stop();
      market.remove();
    },
  };
}

interface Meta {
  readonly _meta: { readonly block: { readonly hash: string } };
}
