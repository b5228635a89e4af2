import type { ClientDeployment } from "@conun/sdk/internal";
import { accessHeaders, type NetworkMember } from "@conun/sdk/internal";
import { accessRefusalIn } from "@conun/sdk/protocol";
import { signal } from "@preact/signals";
import { remembered } from "../browser/remembered.ts";
import { paysInCon } from "../core/gas.ts";
import { takeInvitation } from "./invitation.ts";

/** A network as `networks.json` beside the app names it: docs/reference/networks.md is made from this. */
export interface Network {
  /** A short identifier. */
  readonly id: string;
  /** The display name. */
  readonly name: string;
  /** The chain id. */
  readonly chainId: number;
  /** A list of RPC URLs. They must allow cross-origin requests (CORS). */
  readonly rpc: readonly string[];
  /** A list of storage service URLs. */
  readonly storage: readonly string[];
  /** The subgraph's GraphQL URL. Without it, the app reads lists from the chain, which is slower. */
  readonly subgraph?: string;
  /** The contract addresses, as `contracts:deploy` writes them. */
  readonly deployment: ClientDeployment;
  /** The validators of a private network, each with `account`, `name`, `country` and `url`. The app asks them for the current validators and uses those, nearest first, for `rpc`, `storage` and `subgraph`. */
  readonly members?: readonly NetworkMember[];
  /** Set by the validators of a [closed network](../operate/closed-network.md). The app then opens on its machines, queue and usage. */
  readonly closed?: boolean;
  /** Set if a closed network has a pool of its own. The app then has none of the market's pages. */
  readonly lab?: boolean;
  /** The HTTPS URLs of public coordinators. The "Earn" page offers them to visitors without tokens. */
  readonly coordinators?: readonly string[];
  /** The upgrades that a private network's validators have voted for, as the timelock recorded them. `deployment` stays as the network was created, and clients apply these to it. */
  readonly upgrades?: readonly string[];
  /** The block explorer's URL for a transaction. `{hash}` is replaced by the transaction hash. */
  readonly explorer?: string;
  /** The URL of a [release folder](../start/install.md), whose files the "Earn" page offers: an HTTP(S) URL, or `release/` next to the app. Another origin must allow CORS. */
  readonly downloads?: string;
  /** The repository URL for `git clone`. The "Earn" page shows it when there is no download for the visitor's system. */
  readonly source?: string;
  /** Job ids, program ids and requester addresses whose outputs the front page shows in addition to the examples. */
  readonly showcase?: readonly string[];
  /** The name of the chain's native token. If the deployment has an `exchange`, the native token is CON and `coinsPerCon` is 1. */
  readonly coin?: string;
  /** On test networks: the URL of a CON faucet, or `local` for the local development chain. */
  readonly faucet?: string;
  /** The value of one CON by currency, such as `{"USD": 0.03}`, shown next to amounts. Without it, job prices use an assumed rate. */
  readonly price?: Readonly<Record<string, number>>;
  /** The price in CON per 10^9 steps that jobs offer while the market has no median price. The default is 0.00003. */
  readonly referencePrice?: number;
  /** The value of one CON in the native token. Jobs use this rate to cover their workers' gas. */
  readonly coinsPerCon?: number;
  /** Whether the network's CON are test tokens without value. The default is true on test chains and when there is a `faucet`. */
  readonly playMoney?: boolean;
  /** Optional HTTP(S) URLs for payments: `hub` (the payment hub), `gateway` (an x402 gateway that sells computing) and `getCon` (a pool or exchange that sells CON). */
  readonly pay?: { readonly hub?: string; readonly gateway?: string; readonly getCon?: string };
}

export type NetworksState =
  | { readonly state: "loading" }
  | { readonly state: "missing"; readonly reason: string; readonly isClosed?: boolean }
  | { readonly state: "ready"; readonly networks: readonly Network[]; readonly chosen: Network };

/** The networks that this app knows, and the one that is looked at. */
export const networks = signal<NetworksState>({ state: "loading" });

/** The names of a closed network's users and machines, by address in lower case. */
export const accountNames = signal<ReadonlyMap<string, string>>(new Map());

export const nameOf = (address: string): string | undefined => accountNames.value.get(address.toLowerCase());

/** The network that is looked at; only pages ask, which are drawn once there is one. */
export function network(): Network {
  const known = networks.value;
  if (known.state !== "ready") throw new Error("No network is chosen yet.");
  return known.chosen;
}

export async function loadNetworks(): Promise<void> {
  try {
    const headers = accessHeaders(await takeInvitation());
    const response = await fetch("./networks.json", { cache: "no-cache", headers });
    const refusal = accessRefusalIn(response.status, (name) => response.headers.get(name));
    if (refusal !== undefined) {
      networks.value = { state: "missing", reason: refusal.message, isClosed: true };
      return;
    }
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
