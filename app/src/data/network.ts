import type { ClientDeployment } from "@conun/sdk";
import type { NetworkMember } from "@conun/sdk/members";
import { signal } from "@preact/signals";
import { paysInCon } from "../core/gas.ts";
import { remembered } from "./remembered.ts";

/** A network as `networks.json` beside the app names it: docs/reference/networks.md is made from this. */
export interface Network {
  /** Its short name. */
  readonly id: string;
  /** What readers see. */
  readonly name: string;
  /** The chain's number. */
  readonly chainId: number;
  /** Addresses of the chain's endpoints, a list. They have to allow requests from other origins. */
  readonly rpc: readonly string[];
  /** Addresses of storage services, a list. */
  readonly storage: readonly string[];
  /** GraphQL address; without it lists come from the chain, more slowly. */
  readonly subgraph?: string;
  /** Addresses of the contracts, as `contracts:deploy` writes them. */
  readonly deployment: ClientDeployment;
  /** Of a network of one's own, each with `account`, `name`, `country` and `url`. They are asked who they are now, and stand in for `rpc`, `storage` and `subgraph`, the nearest first. */
  readonly members?: readonly NetworkMember[];
  /** Address of a page about a transaction; `{hash}` stands for its hash. */
  readonly explorer?: string;
  /** Address of a [release's folder](install.md#offer-the-files), whose files "Earn" offers: http or https, or `release/` beside the app. Another origin has to allow requests. */
  readonly downloads?: string;
  /** Address of the repository, for `git clone`: "Earn" names it to those for whose system there is no file. */
  readonly source?: string;
  /** Ids of jobs and programs, and addresses of requesters, whose outputs the front page shows beside those of the examples. */
  readonly showcase?: readonly string[];
  /** What the chain's own coin is called. Where the deployment has an `exchange` it is CON, and worth one. */
  readonly coin?: string;
  /** On test networks: a page that gives away CON, or `local` for this machine's own chain. */
  readonly faucet?: string;
  /** What a CON is worth by currency, as `{"USD": 0.03}`; shown beside amounts. Without it prices of jobs are told at an assumed rate. */
  readonly price?: Readonly<Record<string, number>>;
  /** CON for 10^9 steps that jobs pay while its market has no median; 0.00003. */
  readonly referencePrice?: number;
  /** What a CON is worth in the chain's own coin: jobs pay their workers' gas by it. */
  readonly coinsPerCon?: number;
  /** Whether its CON is worth nothing; if left out, so it is on test chains and where there is a `faucet`. */
  readonly playMoney?: boolean;
  /** For payments, each an http(s) address that may be left out: `hub` of purses and tills, `gateway` that sells computing, `getCon` the page of a pool or an exchange that has its CON. */
  readonly pay?: { readonly hub?: string; readonly gateway?: string; readonly getCon?: string };
}

export type NetworksState =
  | { readonly state: "loading" }
  | { readonly state: "missing"; readonly reason: string }
  | { readonly state: "ready"; readonly networks: readonly Network[]; readonly chosen: Network };

/** The networks that this app knows, and the one that is looked at. */
export const networks = signal<NetworksState>({ state: "loading" });

/** The network that is looked at; only pages ask, which are drawn once there is one. */
export function network(): Network {
  const known = networks.value;
  if (known.state !== "ready") throw new Error("No network is chosen yet.");
  return known.chosen;
}

export async function loadNetworks(): Promise<void> {
  try {
    const response = await fetch("./networks.json", { cache: "no-cache" });
    if (!response.ok) throw new Error(`networks.json: ${response.status}`);
    const { networks: given = [] } = (await response.json()) as { networks?: readonly Network[] };
    const found = given.some(({ members }) => members) ? await (await import("./nearest.ts")).nearest(given) : given;
    const listed = found.map((one) =>
      one.deployment && paysInCon(one) ? { ...one, coin: "CON", coinsPerCon: 1 } : one,
    );
    const chosen = listed.find(({ id }) => id === remembered.get("network")) ?? listed[0];
    networks.value =
      chosen === undefined ? { state: "missing", reason: "" } : { state: "ready", networks: listed, chosen };
  } catch (error) {
    networks.value = { state: "missing", reason: error instanceof Error ? error.message : String(error) };
  }
}

export function chooseNetwork(id: string): void {
  remembered.set("network", id);
  const known = networks.value;
  const chosen = known.state === "ready" ? known.networks.find((one) => one.id === id) : undefined;
  if (known.state === "ready" && chosen !== undefined) networks.value = { ...known, chosen };
}
