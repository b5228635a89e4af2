import { cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Address, Deployment } from "@conun/contracts";
import { poolsAddressOf } from "@conun/contracts/internal";
import { parse, stringify } from "yaml";
import { subgraphError } from "./errors.ts";

/** Which copy of a built subgraph is written. */
export interface CopyOptions {
  /** Folder that `graph build` wrote. */
  readonly build: string;
  /** Folder of the copy; it is made if it does not exist. */
  readonly folder: string;
  readonly deployment: Deployment;
  /** What graph-node calls the chain. */
  readonly network: string;
}

/** Where a contract is that a deployment has not: nothing ever happens there. */
const NOWHERE: Address = "0x0000000000000000000000000000000000000000";
const orNowhere = (address: Address | undefined): Address => address ?? NOWHERE;

/** Data sources by the contracts that they follow; others are templates, which start with an event. */
export const ADDRESS_OF: Readonly<Record<string, (deployment: Deployment) => Address>> = {
  ConunToken: ({ token }) => token,
  ConunTimelock: ({ timelock }) => timelock,
  WorkerRegistry: ({ registry }) => registry,
  JobMarket: ({ market }) => market,
  WorkerPools: ({ market }) => poolsAddressOf(market),
  TokenSale: ({ sale }) => orNowhere(sale),
  FeeSplitter: ({ splitter }) => orNowhere(splitter),
  RewardDistributor: ({ rewards }) => orNowhere(rewards),
  ResearchFund: ({ research }) => orNowhere(research),
  Treasury: ({ treasury }) => orNowhere(treasury),
  ConunGovernor: ({ governor }) => orNowhere(governor),
  Veto: ({ veto }) => orNowhere(veto),
  OperationVault: ({ vaults }) => orNowhere(vaults?.operation),
  TeamVault: ({ vaults }) => orNowhere(vaults?.team),
  DevelopmentVault: ({ vaults }) => orNowhere(vaults?.development),
  ReserveVault: ({ vaults }) => orNowhere(vaults?.reserve),
  AdvisorsVault: ({ vaults }) => orNowhere(vaults?.advisors),
};

interface Source {
  readonly name: string;
  readonly network?: string;
  readonly source?: Readonly<Record<string, unknown>>;
}
interface Manifest {
  readonly dataSources: readonly Source[];
  readonly templates?: readonly Source[];
}

/** The manifest for one deployment. Throws SubgraphError `SUBGRAPH_INVALID` for a data source that it does not know. */
function manifestFor(manifest: Manifest, { deployment, network }: CopyOptions): Manifest {
  const dataSources = manifest.dataSources.map((source) => {
    const address = ADDRESS_OF[source.name]?.(deployment);
    if (address === undefined) {
      const hint = `Say in subgraph/node/copy.ts where it is deployed; known: ${Object.keys(ADDRESS_OF).join(", ")}.`;
      throw subgraphError("SUBGRAPH_INVALID", `No address is known for the data source ${source.name}.`, { hint });
    }
    return { ...source, network, source: { ...source.source, address, startBlock: deployment.block } };
  });
  // Templates of files are on no chain.
  const templates = manifest.templates?.map((one) => (one.network === undefined ? one : { ...one, network }));
  return { ...manifest, dataSources, ...(templates === undefined ? {} : { templates }) };
}

/**
 * Writes a copy of a built subgraph that follows one deployment.
 *
 * @returns The path of its manifest, for `startGraphNode`.
 * @throws SubgraphError `SUBGRAPH_INVALID`.
 */
export async function copySubgraph(options: CopyOptions): Promise<string> {
  const { build, folder } = options;
  const built = await readFile(join(build, "subgraph.yaml"), "utf8").catch((cause: unknown) => {
    throw subgraphError("SUBGRAPH_INVALID", `There is no built subgraph in ${build}.`, { cause });
  });
  const manifest = manifestFor(parse(built) as Manifest, options);
  await cp(build, folder, { recursive: true });
  const path = join(folder, "subgraph.yaml");
  await writeFile(path, stringify(manifest));
  return path;
}
