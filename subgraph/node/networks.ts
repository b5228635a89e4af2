import type { Deployment } from "@conun/contracts";
import { ADDRESS_OF } from "./copy.ts";

/** What The Graph calls the chains that CONUN may be on, by chain id. Arbitrum is refused now; what is there can be read. */
const NAMES: ReadonlyMap<number, string> = new Map([
  [1, "mainnet"],
  [10, "optimism"],
  [8453, "base"],
  [31337, "local"],
  [42161, "arbitrum-one"],
  [84532, "base-sepolia"],
  [421614, "arbitrum-sepolia"],
  [11155111, "sepolia"],
]);

/** Addresses of a network's data sources, as `graph build --network` reads them. */
export type Networks = Readonly<
  Record<string, Readonly<Record<string, { readonly address: string; readonly startBlock: number }>>>
>;

/** `networks.json` for deployments. A chain without a name here is named by its id. */
export function networksOf(deployments: Iterable<Deployment>): Networks {
  return Object.fromEntries(
    [...deployments].map((deployment) => [
      NAMES.get(deployment.chainId) ?? String(deployment.chainId),
      Object.fromEntries(
        Object.entries(ADDRESS_OF).map(([name, addressIn]) => [
          name,
          { address: addressIn(deployment), startBlock: deployment.block },
        ]),
      ),
    ]),
  );
}
