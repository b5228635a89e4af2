import { setTimeout as sleep } from "node:timers/promises";
import { ask } from "./ask.ts";
import { startChild } from "./child.ts";
import { buildFence } from "./fence/fence.ts";
import { freePorts } from "./ports.ts";
import { findGraphNode } from "./programs.ts";
import { type IndexingStatus, indexingStatus, reach } from "./status.ts";

/** How graph-node is started. */
export interface GraphNodeOptions {
  /** RPC address of the chain. */
  readonly rpc: string;
  /** Address of a storage service, or of any other IPFS gateway. */
  readonly ipfs: string;
  /** Path of the built subgraph's `subgraph.yaml`, as `copySubgraph` writes it. */
  readonly manifest: string;
  /** What the manifest calls the chain. */
  readonly network: string;
  /** Address of a database that is for this graph-node alone. */
  readonly postgres: string;
  /** Port for queries; 0 (the default) takes any free one. */
  readonly port?: number;
  /** Milliseconds between looks for a new block; 100 if left out. */
  readonly pollingMs?: number | undefined;
  readonly signal: AbortSignal;
  /** Called for each line of its log. */
  readonly log?: ((line: string) => void) | undefined;
}

/** graph-node, with one subgraph. */
export interface GraphNode {
  /** Where the subgraph answers GraphQL. */
  readonly url: string;
  /** Where it gives its figures to Prometheus. */
  readonly metrics: string;
  /** How far the subgraph is. */
  status(): Promise<IndexingStatus>;
  /** Resolves when a block is indexed. Throws SubgraphError `SUBGRAPH_FAILED`. */
  reach(block: number, signal?: AbortSignal): Promise<void>;
  /** Aborts, with a SubgraphError `GRAPH_ENDED`, when it ends without having been stopped. */
  readonly lost: AbortSignal;
  stop(): Promise<void>;
}

/** For a chain on this machine, which has nobody else to serve. */
const SETTINGS = {
  /**
   * Seconds after which it looks for a new head without having been told of one. It is told half a second after the last
   * block, so on a chain that never rests that long it would otherwise be ten seconds behind.
   */
  GRAPH_CHAIN_HEAD_WATCHER_TIMEOUT: "1",
  /** Events that it wants to find with one request: history comes in few. */
  GRAPH_ETHEREUM_TARGET_TRIGGERS_PER_BLOCK_RANGE: "10000",
  /** Kilobytes of entities that it keeps at hand: what a job's batches are made of is needed again at each step. */
  GRAPH_ENTITY_CACHE_SIZE: "200000",
  /** Seconds that it collects changes for before it writes them, while it is behind: nobody sees them until then. */
  GRAPH_STORE_WRITE_BATCH_DURATION: "1",
  GRAPH_LOG: "info",
} as const;

/** What one query may cost: a validator lets anybody ask. */
const QUERY_LIMITS = {
  /** Seconds; the database's own time-out ends the work behind the query. */
  GRAPH_GRAPHQL_QUERY_TIMEOUT: "10",
  GRAPH_SQL_STATEMENT_TIMEOUT: "10",
  /** Entities that it could return. Three nested lists without `first` count a million. */
  GRAPH_GRAPHQL_MAX_COMPLEXITY: "10000000",
  GRAPH_GRAPHQL_MAX_DEPTH: "16",
  /** Bytes of its result in memory. */
  GRAPH_GRAPHQL_ERROR_RESULT_SIZE: String(32 * 2 ** 20),
  /** Megabytes of cached results. */
  GRAPH_QUERY_CACHE_MAX_MEM: "64",
} as const;

/** What `gnd dev` calls its first subgraph. */
const NAME = "subgraph-0";

/**
 * Runs graph-node for one subgraph until it is stopped; resolves when the subgraph answers.
 *
 * @throws SubgraphError `GRAPH_UNAVAILABLE`, `GRAPH_NOT_STARTED`.
 */
export async function startGraphNode(options: GraphNodeOptions): Promise<GraphNode> {
  const { rpc, ipfs, manifest, network, postgres, port: wanted = 0, pollingMs = 100, signal, log } = options;
  const gnd = findGraphNode();
  signal.throwIfAborted();
  const [port, index, admin, metrics] = await freePorts(wanted, 0, 0, 0);
  const args = ["--ethereum-rpc", `${network}:${rpc}`, "--ipfs", ipfs, "--manifests", `${manifest}:.`];
  args.push("--http-port", String(port), "--index-node-port", String(index));
  args.push("--admin-port", String(admin), "--metrics-port", String(metrics));
  const node = startChild(gnd, ["dev", ...args], {
    name: "graph-node",
    atOnce: "SIGKILL",
    env: {
      ...SETTINGS,
      ...QUERY_LIMITS,
      ...buildFence(gnd),
      ETHEREUM_POLLING_INTERVAL: String(pollingMs),
      POSTGRES_URL: postgres,
    },
    log,
  });
  try {
    const url = `http://127.0.0.1:${port}/subgraphs/name/${NAME}`;
    await node.until((waiting) => answers(url, waiting), signal);
    const status = () => indexingStatus(`http://127.0.0.1:${index}/graphql`);
    return {
      url,
      metrics: `http://127.0.0.1:${metrics}/metrics`,
      status,
      reach: (block, signal) => reach(status, block, signal),
      lost: node.lost,
      stop: () => node.end("SIGINT", 2_000),
    };
  } catch (error) {
    await node.end("SIGKILL", 0);
    throw error;
  }
}

/** Resolves when a subgraph answers, which it does from its first block on. */
async function answers(url: string, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    const answer = await ask(url, "{ _meta { block { number } } }", signal).catch(() => undefined);
    if (answer?.data) return;
    await sleep(50);
  }
}
