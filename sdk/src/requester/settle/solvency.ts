import { abortable } from "../../abort.ts";
import { getCredit } from "../../client/actions/market/accounts.ts";
import { getJob } from "../../client/actions/market/jobs.ts";
import { getFees } from "../../client/actions/market/rules.ts";
import { getRegistryLiabilities } from "../../client/actions/registry/stake.ts";
import { getBalance } from "../../client/actions/token.ts";
import type { Client } from "../../client/client.ts";
import { getMarketEvents } from "../../client/events/get.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { type GameSolvency, gameSolvency } from "../../dispute/solvency.ts";
import { sum } from "../../protocol/amounts.ts";
import type { Address, JobId } from "../../protocol/primitives.ts";

/** What the market holds and owes, in wei of CON. */
export interface MarketSolvency {
  readonly balance: bigint;
  /** Free budgets of open jobs. */
  readonly free: bigint;
  /** Reserved budgets. */
  readonly reserved: bigint;
  /** What closed jobs have to give back. */
  readonly refundable: bigint;
  /** What owners can withdraw. */
  readonly credits: bigint;
  /** What was earned, and waits for the delivery of outputs; left out where that is nothing. */
  readonly withheld?: bigint;
  /** What requesters have prepaid. */
  readonly prepaid: bigint;
  /** Protocol fees not sent yet. */
  readonly fees: bigint;
  readonly liabilities: bigint;
  /** Balance less liabilities: zero, or what somebody sent by a plain transfer. Never below zero. */
  readonly delta: bigint;
}

/** What market, registry and game hold and owe, recomputed from the chain. */
export interface Solvency {
  /** Block at which all of it was read. */
  readonly block: number;
  readonly market: MarketSolvency;
  readonly registry: { readonly balance: bigint; readonly liabilities: bigint; readonly delta: bigint };
  /** The deployment's game, in the chain's own coin; undefined if it has none. Other resolvers: `gameSolvency`. */
  readonly game: GameSolvency | undefined;
  /** Both deltas of CON together. */
  readonly delta: bigint;
  /** Whether none of them owes more than it holds. */
  readonly solvent: boolean;
}

const READS_AT_ONCE = 16;

/**
 * Recomputes what the contracts owe, job by job and owner by owner, and compares it with the CON that they hold.
 * Anyone can: nothing but the chain is asked.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const { solvent, delta } = await solvency(client);
 */
export async function solvency(
  client: Client,
  parameters: { signal?: AbortSignal | undefined } = {},
): Promise<Solvency> {
  const { signal } = parameters;
  const block = await abortable(client.provider.getBlockNumber(), signal);
  const at = { block, signal };
  const { jobs, owners, deposits, withheld } = await creditorsOf(client, block, signal);
  const words = await mapAtOnce(READS_AT_ONCE, jobs, (jobId) => getJob(client, { jobId, ...at }));
  const credited = await mapAtOnce(READS_AT_ONCE, owners, (owner) => getCredit(client, { owner, ...at }));
  const { market: marketAddress, registry: registryAddress } = client.deployment;
  const [fees, balance, registryBalance, registryOwes] = await Promise.all([
    getFees(client, at),
    getBalance(client, { address: marketAddress, ...at }),
    getBalance(client, { address: registryAddress, ...at }),
    getRegistryLiabilities(client, at),
  ]);
  const reserved = sum(words.map((word) => word.reserved));
  const refundable = sum(words.map((word) => (word.seed === 0 ? word.free : 0n)));
  const free = sum(words.map((word) => word.free)) - refundable;
  const credits = sum(credited);
  const prepaid = sum(deposits.values());
  const liabilities = free + reserved + refundable + credits + withheld + prepaid + fees;
  const owed = { free, reserved, refundable, credits, ...(withheld > 0n && { withheld }), prepaid, fees, liabilities };
  const market = { balance, ...owed, delta: balance - liabilities };
  const registry = { balance: registryBalance, liabilities: registryOwes, delta: registryBalance - registryOwes };
  const game = client.deployment.disputeGame === undefined ? undefined : await gameSolvency(client, at);
  const solvent = market.delta >= 0n && registry.delta >= 0n && (game?.delta ?? 0n) >= 0n;
  return { block, market, registry, game, delta: market.delta + registry.delta, solvent };
}

/** Whom the market may owe something: jobs, owners that earned, requesters with what each has prepaid; and what it withholds. */
async function creditorsOf(
  client: Client,
  toBlock: number,
  signal: AbortSignal | undefined,
): Promise<{ jobs: JobId[]; owners: Address[]; deposits: Map<Address, bigint>; withheld: bigint }> {
  const jobs = new Set<JobId>();
  const owners = new Set<Address>();
  const deposits = new Map<Address, bigint>();
  let withheld = 0n;
  const names = ["JobPosted", "AssignmentPaid", "PayWithheld", "PayReleased", "PrepaidChanged"] as const;
  for await (const { events } of getMarketEvents(client, { names, toBlock, signal })) {
    for (const event of events) {
      if (event.name === "JobPosted") jobs.add(event.jobId);
      else if (event.name === "AssignmentPaid") owners.add(event.owner);
      else if (event.name === "PayWithheld") withheld += event.amount;
      else if (event.name === "PayReleased") withheld -= event.amount;
      else if (event.name === "PrepaidChanged") deposits.set(event.requester, event.balance);
    }
  }
  return { jobs: [...jobs], owners: [...owners], deposits, withheld };
}
