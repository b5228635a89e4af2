import { fileURLToPath } from "node:url";
import { temporaryFolder } from "@conun/cli/internal/local";
import type { Deployment } from "@conun/contracts";
import { headOf } from "./ask.ts";
import { copySubgraph } from "./copy.ts";
import { type GraphNode, type GraphNodeOptions, startGraphNode } from "./graph-node.ts";
import { startPostgres } from "./postgres.ts";
import { findCompiler, findGraphNode } from "./programs.ts";

/** Which network a subgraph follows. */
export interface SubgraphOptions extends Pick<GraphNodeOptions, "pollingMs"> {
  readonly rpc: string;
  /** Address of a storage service: the subgraph reads jobs' manifests there. */
  readonly storage: string;
  readonly deployment: Deployment;
  /** Port for queries; 0 (the default) takes any free one. */
  readonly port?: number;
  readonly signal: AbortSignal;
  /** Called for each line of graph-node's log. */
  readonly log?: ((line: string) => void) | undefined;
}

/** Folder that `graph build` writes: `scripts/prepare.ts` keeps it up to date. */
const BUILD = fileURLToPath(new URL("../build", import.meta.url));
const NETWORK = "local";

/**
 * Runs the built subgraph for one deployment, with a database of its own; resolves when it knows what the chain held.
 * It is lost when either of its programs ends.
 *
 * @throws SubgraphError `GRAPH_UNAVAILABLE`, `GRAPH_NOT_STARTED`, `SUBGRAPH_INVALID`, `SUBGRAPH_FAILED`.
 */
export async function startSubgraph(options: SubgraphOptions): Promise<GraphNode> {
  const { rpc, storage, deployment, port = 0, pollingMs, signal, log } = options;
  await using started = new AsyncDisposableStack();
  // Where it cannot run, no database is of use.
  findGraphNode();
  findCompiler();
  const postgres = await startPostgres({ signal });
  started.defer(() => postgres.stop());
  const folder = temporaryFolder("conun-subgraph-");
  started.defer(() => folder.remove());
  const manifest = await copySubgraph({ build: BUILD, folder: folder.path, deployment, network: NETWORK });
  const place = { rpc, ipfs: storage, manifest, network: NETWORK, postgres: postgres.url, port };
  const node = await startGraphNode({ ...place, pollingMs, signal, log });
  started.defer(() => node.stop());
  await node.reach(await headOf(rpc, signal), signal);
  const all = started.move();
  return { ...node, lost: AbortSignal.any([node.lost, postgres.lost]), stop: () => all.disposeAsync() };
}
