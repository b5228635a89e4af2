import { abortable } from "../abort.ts";
import { contractAddress } from "../client/address.ts";
import type { Client } from "../client/client.ts";
import { mapAtOnce } from "../concurrent.ts";
import { answered } from "../errors/revert.ts";
import { sum } from "../protocol/amounts.ts";
import type { Address, Hex } from "../protocol/primitives.ts";
import type { ResolverRead } from "./actions/call.ts";
import { getDemandStatus } from "./actions/demands.ts";
import { getBondCredit, getGameClock } from "./actions/resolver.ts";
import { getDisputeEvents, resolverAt } from "./events.ts";

/** What a resolver holds and owes, in wei of the chain's own coin. */
export interface GameSolvency {
  readonly resolver: Address;
  readonly balance: bigint;
  /** What is left of the bonds of games that are not over. */
  readonly bonds: bigint;
  /** Payments of data requests that are not answered, and what is left of those that are held. */
  readonly payments: bigint;
  /** What accounts can withdraw. */
  readonly credits: bigint;
  /** Balance less all of these: zero, or what somebody forced upon it. Never below zero. */
  readonly delta: bigint;
}

const READS_AT_ONCE = 16;

/**
 * Recomputes what a resolver owes, game by game, data request by data request and account by account, and compares it with the
 * coins that it holds.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const { delta } = await gameSolvency(client);
 */
export async function gameSolvency(client: Client, parameters: ResolverRead = {}): Promise<GameSolvency> {
  const { resolver, signal } = parameters;
  const block = parameters.block ?? (await abortable(client.provider.getBlockNumber(), signal));
  const at = { resolver, block, signal };
  const { games, demands, accounts } = await playersOf(client, at);
  const clocks = await mapAtOnce(READS_AT_ONCE, games, (id) => getGameClock(client, { id, ...at }));
  const asked = await mapAtOnce(READS_AT_ONCE, demands, (id) => getDemandStatus(client, { id, ...at }));
  const credited = await mapAtOnce(READS_AT_ONCE, accounts, (account) => getBondCredit(client, { account, ...at }));
  const running = clocks.filter(({ state }) => state !== "over" && state !== "none");
  const bonds = sum(running.map(({ challengerBond, defenderBond }) => challengerBond + defenderBond));
  const payments = sum(asked.map(({ payment }) => payment));
  const credits = sum(credited);
  const address = contractAddress(client, resolverAt(resolver));
  const balance = await answered(client.provider.getBalance(address, block), "Reading the resolver's balance", signal);
  const delta = balance - bonds - payments - credits;
  return { resolver: address, balance, bonds, payments, credits, delta };
}

/** Everything and everybody that coins of a resolver were ever about. */
async function playersOf(
  client: Client,
  { resolver, block, signal }: ResolverRead,
): Promise<{ games: Hex[]; demands: Hex[]; accounts: Address[] }> {
  const games = new Set<Hex>();
  const demands = new Set<Hex>();
  const accounts = new Set<Address>();
  for await (const { events } of getDisputeEvents(client, { resolver, toBlock: block, signal })) {
    for (const event of events) {
      if (event.name === "PositionChallenged") games.add(event.id);
      else if (event.name === "ChunkDemanded") demands.add(event.id);
      if ("challenger" in event) accounts.add(event.challenger);
      if ("payer" in event) accounts.add(event.payer);
      if ("winner" in event) accounts.add(event.winner);
      if ("demander" in event) accounts.add(event.demander);
      if ("payee" in event) accounts.add(event.payee);
    }
  }
  return { games: [...games], demands: [...demands], accounts: [...accounts] };
}
