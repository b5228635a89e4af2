import { type Client, getDisputeEvents, getMarketEvents, getRegistryEvents } from "@conun/sdk";
import type { DisputeEvent, LogPlace, MarketEvent, RegistryEvent } from "@conun/sdk/internal";
import { Interface, type Log, type Result } from "ethers";
import { ABIS, type ContractName } from "../flat.ts";

/** An event of any contract, as the chain has it. */
export interface Entry {
  readonly contract: ContractName;
  readonly name: string;
  readonly log: Log;
  readonly args: Result;
}

/** Everything that the contracts ever logged, up to a block. */
export interface Ledger {
  readonly client: Client;
  readonly block: number;
  readonly entries: readonly Entry[];
  readonly market: readonly MarketEvent[];
  readonly registry: readonly RegistryEvent[];
  readonly games: readonly DisputeEvent[];
  /** Unix seconds of an event's block. */
  timeOf(log: Pick<LogPlace, "blockNumber">): number;
}

/** Events of one name. */
export function named<E extends { readonly name: string }, N extends E["name"]>(
  events: readonly E[],
  name: N,
): Extract<E, { readonly name: N }>[] {
  return events.filter((event): event is Extract<E, { readonly name: N }> => event.name === name);
}

export const sum = (amounts: readonly bigint[]): bigint => amounts.reduce((all, one) => all + one, 0n);

/** A name of the SDK as the subgraph's enums write it. */
export const constant = (name: string): string => name.replace(/[A-Z]/g, (letter) => `_${letter}`).toUpperCase();

/** Reads the whole log at a block. */
export async function readLedger(client: Client, block: number): Promise<Ledger> {
  const { token, registry, market, disputeGame, ...rest } = client.deployment;
  const { timelock } = rest as { timelock?: string };
  const { splitter, rewards, research, treasury, sale, governor, vaults = {} } = rest;
  const { veto } = rest as { veto?: string };
  const sources = Object.entries({
    ...{ ConunToken: token, ConunTimelock: timelock, WorkerRegistry: registry, JobMarket: market },
    ...{ DisputeGame: disputeGame, FeeSplitter: splitter, RewardDistributor: rewards, ResearchFund: research },
    ...{ Treasury: treasury, TokenSale: sale, ConunGovernor: governor, Veto: veto },
  }).filter(([, address]) => address !== undefined) as [ContractName, string][];
  for (const vault of Object.values(vaults)) sources.push(["VestingVault", vault as string]);
  const span = { fromBlock: client.deployment.block, toBlock: block };
  const [entries, ofMarket, ofRegistry, ofGames] = await Promise.all([
    Promise.all(sources.map(([contract, address]) => entriesOf(client, contract, { ...span, address }))),
    collect(getMarketEvents(client, span)),
    collect(getRegistryEvents(client, span)),
    collect(getDisputeEvents(client, span)),
  ]);
  const all = entries.flat();
  const blocks = [...new Set(all.map(({ log }) => log.blockNumber))];
  const times = new Map(
    await Promise.all(
      blocks.map(async (number) => [number, (await client.provider.getBlock(number))?.timestamp ?? 0] as const),
    ),
  );
  const timeOf: Ledger["timeOf"] = ({ blockNumber }) => times.get(blockNumber) ?? 0;
  return { client, block, entries: all, market: ofMarket, registry: ofRegistry, games: ofGames, timeOf };
}

async function entriesOf(
  client: Client,
  contract: ContractName,
  filter: { readonly address: string; readonly fromBlock: number; readonly toBlock: number },
): Promise<Entry[]> {
  const codec = new Interface(ABIS[contract]);
  return (await client.provider.getLogs(filter)).map((log) => {
    const event = codec.parseLog(log);
    if (event === null) throw new Error(`${contract} has no event for ${log.topics[0]}`);
    return { contract, name: event.name, args: event.args, log };
  });
}

async function collect<E>(ranges: AsyncIterable<{ readonly events: readonly E[] }>): Promise<E[]> {
  const all: E[] = [];
  for await (const { events } of ranges) all.push(...events);
  return all;
}
