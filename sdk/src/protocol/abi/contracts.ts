import type {
  conunGovernorAbi,
  conunTimelockAbi,
  conunVotesAbi,
  feeSplitterAbi,
  researchFundAbi,
  takeoverAbi,
  tokenSaleAbi,
  treasuryAbi,
  vestingVaultAbi,
  vetoAbi,
} from "@conun/contracts";
import {
  conunTokenAbi,
  disputeGameAbi,
  jobMarketAbi,
  machineAbi,
  rewardDistributorAbi,
  workerPoolsAbi,
  workerRegistryAbi,
} from "@conun/contracts";
import { Interface } from "ethers";
import type { Address } from "../primitives.ts";
import type { AbiItem } from "./types.ts";

/** The ABIs that the SDK speaks. */
export const abis = {
  market: jobMarketAbi,
  registry: workerRegistryAbi,
  pools: workerPoolsAbi,
  token: conunTokenAbi,
  machine: machineAbi,
  disputeGame: disputeGameAbi,
  rewards: rewardDistributorAbi,
} as const;

/** The ABIs of the token's economy: `@conun/sdk/economy` brings them, and nobody else has to load them. */
export interface EconomyAbis {
  readonly splitter: typeof feeSplitterAbi;
  readonly research: typeof researchFundAbi;
  readonly treasury: typeof treasuryAbi;
  readonly sale: typeof tokenSaleAbi;
  readonly vault: typeof vestingVaultAbi;
  readonly takeover: typeof takeoverAbi;
  readonly votes: typeof conunVotesAbi;
  readonly governor: typeof conunGovernorAbi;
  readonly timelock: typeof conunTimelockAbi;
  readonly veto: typeof vetoAbi;
}

/** A contract of CONUN that the SDK calls. */
export type ContractName = keyof typeof abis | keyof EconomyAbis;
/** A contract: the one of the client's deployment, or one of the same kind at another address. */
export type ContractAt<C extends ContractName> = C | { readonly contract: C; readonly address: Address };
/** The ABI of a contract, as a type. */
export type ContractAbi<C extends ContractName> = (typeof abis & EconomyAbis)[C];

const known = new Map<string, readonly AbiItem[]>(Object.entries(abis));

/** Makes more contracts known. */
export function addAbis(more: EconomyAbis): void {
  for (const [name, abi] of Object.entries(more)) known.set(name, abi);
}

/** The contracts whose ABIs are loaded. */
export const loadedContracts = (): ContractName[] => [...known.keys()] as ContractName[];

interface Compiled {
  readonly codec: Interface;
  /** Items by what identifies them in data: an event's topic, an error's selector; functions and all by name. */
  readonly items: ReadonlyMap<string, AbiItem>;
}

/** Of which kind a contract is. */
export const kindOf = <C extends ContractName>(at: ContractAt<C>): C => (typeof at === "string" ? at : at.contract);

const cache = new Map<string, Compiled>();

/**
 * Encoder, decoder and items of a contract; made when it is first asked for.
 *
 * @param name Limits it to the items of this name, which may be a signature. Compiling a whole contract would delay each command.
 */
export function compiled(contract: ContractName, name?: string): Compiled {
  const key = name === undefined ? contract : `${contract}.${name}`;
  const made = cache.get(key);
  if (made !== undefined) return made;
  const wanted = name?.split("(")[0];
  const abi = known.get(contract)?.filter((item) => wanted === undefined || item.name === wanted);
  if (abi === undefined) throw new TypeError(`Import "@conun/sdk/economy" to use the contract "${contract}".`);
  const codec = new Interface(abi);
  const items = new Map<string, AbiItem>();
  for (const item of abi) {
    if (item.name === undefined) continue;
    items.set(`${item.type} ${item.name}`, item);
    if (item.type === "event") items.set(codec.getEvent(item.name)?.topicHash ?? "", item);
    if (item.type === "error") items.set(codec.getError(item.name)?.selector ?? "", item);
  }
  const entry = { codec, items };
  cache.set(key, entry);
  return entry;
}
