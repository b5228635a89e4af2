import {
  type Address,
  burnQuarantined,
  type Client,
  con,
  fromUnits,
  getAccount,
  getBalance,
  getBondCredit,
  getDemandStatus,
  getDisputeEvents,
  getGameClock,
  getRegistryEvents,
  getRestingRewards,
  type Hex,
  isContractError,
  readContract,
  toUnits,
} from "@conun/sdk";
import type { DisputeEvent, Game, RegistryEvent } from "@conun/sdk/internal";
import { expect } from "chai";
import { chainTime } from "../../../sdk/src/client/time.ts";
import { eventsOf } from "../market.ts";
import type { Stage } from "../scenario.ts";
import { until } from "../until.ts";
import type { Seat } from "./hand.ts";
import { travel } from "./time.ts";

type Named<E extends { readonly name: string }, N extends E["name"]> = Extract<E, { readonly name: N }>;

/** Wei of CON that a refuted worker loses. */
export const BOND = con("20");

/** Events of the resolver, of one game or of all. */
export async function disputeEvents(client: Client, id?: Hex): Promise<DisputeEvent[]> {
  const all: DisputeEvent[] = [];
  for await (const { events } of getDisputeEvents(client, id === undefined ? {} : { id })) all.push(...events);
  return all;
}

const named = <E extends { readonly name: string }, N extends E["name"]>(all: readonly E[], name: N): Named<E, N>[] =>
  all.filter((event): event is Named<E, N> => event.name === name);

/**
 * Wei that the resolver holds at one block, and wei that it owes: bonds of games that run, payments of open and held demands,
 * and credits.
 */
export async function resolverDebts(client: Client): Promise<{ held: bigint; owed: bigint }> {
  const block = await client.provider.getBlockNumber();
  const events = (await disputeEvents(client)).filter(({ log }) => log.blockNumber <= block);
  const games = named(events, "PositionChallenged");
  const accounts = new Set<Address>(games.map(({ challenger }) => challenger));
  for (const { payer } of named(events, "PositionOpened")) accounts.add(payer);
  for (const { winner } of named(events, "GameOver")) accounts.add(winner);
  for (const { demander } of named(events, "ChunkDemanded")) accounts.add(demander);
  for (const { payee } of named(events, "ChunkShown")) accounts.add(payee);
  let owed = 0n;
  for (const account of accounts) owed += await getBondCredit(client, { account, block });
  for (const { id } of games) {
    const { state, challengerBond, defenderBond } = await getGameClock(client, { id, block });
    if (state !== "over" && state !== "none") owed += challengerBond + defenderBond;
  }
  for (const { id } of named(events, "ChunkDemanded")) {
    owed += (await getDemandStatus(client, { id, block })).payment;
  }
  return { held: await client.provider.getBalance(client.deployment.disputeGame as Address, block), owed };
}

/** How a game ended, when its winner got what the gas of the defence left of the bond: two thirds at least. */
export async function endOf(client: Client, id: Hex): Promise<Named<DisputeEvent, "GameOver">> {
  const events = await disputeEvents(client, id);
  const [over, ...more] = named(events, "GameOver");
  if (over === undefined) throw new Error(`game ${id} is not over: ${events.map(({ name }) => name)}`);
  expect(more, "a game ends once").to.be.empty;
  const [bond = 0n] = named(events, "PositionChallenged").map((event) => event.bond);
  // A position that holds nothing is opened at the end.
  const opened = named(events, "PositionOpened").some(({ first }) => BigInt(first) !== 0n);
  if (opened) expect(over.amount < bond && 3n * over.amount >= 2n * bond, "the defence is paid its gas").to.equal(true);
  else expect(over.amount, "all goes to the winner").to.equal(bond);
  const { state } = await getGameClock(client, { id });
  expect(state).to.equal("over");
  return over;
}

/** The first game about a result, once there is one. */
export function firstGame(
  client: Client,
  { job, slot, turn }: Seat,
): Promise<{ readonly id: Hex; readonly game: Game }> {
  return until("the result is challenged", async () => {
    const events = named(await disputeEvents(client), "PositionChallenged");
    const found = events.find((event) => event.jobId === job.id && event.slot === slot && event.turn === turn);
    if (found === undefined) return undefined;
    const { id, jobId, batch, position, challenger } = found;
    return { id, game: { jobId, batch, slot, turn, position, challenger } };
  });
}

async function registryEvents(client: Client): Promise<RegistryEvent[]> {
  const all: RegistryEvent[] = [];
  for await (const { events } of getRegistryEvents(client, {})) all.push(...events);
  return all;
}

/** Resolves when an account has opened its pledge: a worker's silence rewards nobody before that. */
export async function whenRewarded(client: Client, account: Address): Promise<void> {
  await until(
    "the pledge is opened",
    async () => (await getRestingRewards(client, { accounts: [account] })).length > 0,
  );
}

/**
 * One assignment was refuted, once: its owner lost the bond and nothing else, half of which is the challenger's when the
 * quarantine is over, the rest is burned.
 *
 * @param by Undefined: several have contested it, and all is burned.
 * @param stake Wei that the owner had staked before.
 */
export async function expectRefuted(
  { market, requester }: Stage,
  { job, batch, slot, turn }: Seat,
  { owner, by, stake, bond = BOND }: { owner: Address; by: Address | undefined; stake: bigint; bond?: bigint },
): Promise<void> {
  const { client } = requester;
  const all = await eventsOf(job, "AssignmentRefuted");
  const here = all.filter((event) => event.batch === batch && event.slot === slot && event.owner === owner);
  expect(
    here.map(({ slashedUnits }) => fromUnits(slashedUnits)),
    "slashed once, by the bond",
  ).to.deep.equal([bond]);
  const held = (await job.state()).batches
    .get(batch)
    ?.assignments.find((one) => one.slot === slot && one.turn === turn);
  expect(held?.status).to.equal("refuted");
  expect(fromUnits((await getAccount(client, { owner })).stake), "stake that is left").to.equal(stake - bond);

  const events = await registryEvents(client);
  const reward = by === undefined ? 0n : bond / 2n;
  const slash = named(events, "Slashed").findLast((event) => event.owner === owner);
  const quarantineId = slash?.quarantineId as bigint;
  const assigned = named(events, "RewardAssigned").findLast((event) => event.quarantineId === quarantineId);
  const address = by ?? (assigned?.beneficiary as Address);
  expect([assigned?.beneficiary, assigned?.units]).to.deep.equal([address, toUnits(reward)]);
  const supply = () => readContract(client, "token", "totalSupply", []);
  const [burned, rewarded] = [await supply(), await getBalance(client, { address })];
  await travel(market, Math.max(1, Number(slash?.releaseAt) - (await chainTime(client)) + 1));
  await burnQuarantined(client, { quarantineId }).catch((error: unknown) => {
    // A watcher fetches its reward itself, and may be faster.
    if (!isContractError(error, "QuarantineUnknown")) throw error;
  });
  expect(await getBalance(client, { address }), "the reward").to.equal(rewarded + reward);
  expect(await supply(), "what is burned").to.equal(burned - bond + reward);
}

/** An owner's stake is whole. */
export async function expectWhole(client: Client, owner: Address, stake: bigint): Promise<void> {
  expect(fromUnits((await getAccount(client, { owner })).stake), "nothing of the stake is lost").to.equal(stake);
}
