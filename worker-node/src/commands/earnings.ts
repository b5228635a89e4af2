import {
  count,
  describePrices,
  describeSource,
  pairs,
  type Row,
  roughCon,
  withoutCursor,
} from "@conun/cli-kit/internal";
import { address, type Client, describeError, failure, History } from "@conun/sdk";
import { getRewards } from "@conun/sdk/economy";
import type { PastEarnings } from "@conun/sdk/internal";
import type { Rewards } from "@conun/sdk/internal/economy";
import { recentText } from "../earnings/describe.ts";
import { readOwnWork, type Whose } from "../earnings/own-work.ts";
import { type RecentEarnings, recentOf, startOfDays } from "../earnings/recent.ts";
import { fetchStatement, type NodeRecord, readNodeRecords } from "../fleet/public/node-record.ts";
import { totalOf } from "../fleet/public/pay/balance.ts";
import { readNodeHours } from "../fleet/public/pay/store.ts";
import { readStatus } from "../services/status/status-file.ts";
import { type Prices, pricesOf } from "../simulate/costs.ts";
import { knownSpeed } from "../simulate/speed.ts";
import { type CommandContext, reading } from "./context.ts";
import { nodeText } from "./node-shown.ts";
import { hasOperator, keyMissing, operatorAddress, requireOwner } from "./operator.ts";
import { withheldRows } from "./withheld-rows.ts";

/** What the operator earned and lost, or all operators of an owner, and what the market pays. */
export async function earningsCommand(
  context: CommandContext,
  options: { readonly owner?: string; readonly fromBlock?: number },
): Promise<void> {
  const { loaded, out, signal } = context;
  const saved = options.owner === undefined ? readNodeRecords(loaded.stateDir) : [];
  const fleets = await Promise.all(saved.map((record) => nodeEarnings(context, record)));
  if (fleets.length > 0) {
    const shown = fleets.map(nodeText).join("\n\n");
    if (!hasOperator(loaded)) return out.result({ fleets }, shown);
    // A key that is left from a trial may have no network any more, so this comes first.
    out.note(`${shown}\n\nAs a worker with its own stake:`);
  }
  await reading(context, async (client) => {
    if (options.owner === undefined && !hasOperator(loaded)) throw keyMissing(loaded, "name an owner with --owner");
    const operator = options.owner === undefined ? await operatorAddress(loaded) : undefined;
    const owner =
      operator === undefined ? address(options.owner ?? "", "--owner") : await requireOwner(client, operator, signal);
    const history = new History(client);
    const from = await timeOf(client, options.fromBlock);
    const told = await history.earnings({ owner, operator, from, signal });
    const prices = await history.prices({ signal });
    const rewards = client.deployment.rewards === undefined ? undefined : await getRewards(client, { owner, signal });
    const lately = await recentEarnings(context, client, { owner, operator });
    const keepers = withheldRows(operator && readStatus(loaded.stateDir));
    const toNodes = (operator && totalOf(readNodeHours(loaded.databaseFile, from))) || undefined;
    out.result(
      {
        ...withoutCursor(told),
        ...(toNodes && { toNodes }),
        rewards,
        prices: withoutCursor(prices),
        recent: lately.recent,
        ...(fleets.length > 0 && { fleets }),
      },
      `${lately.text}\n\n${text(told, describePrices(prices), rewards, keepers, toNodes)}\n\nFrom ${describeSource(told)}`,
    );
  });
}

/** A public node's account as its coordinator has it now, or else as it was last saved. */
async function nodeEarnings({ out, signal }: CommandContext, saved: NodeRecord): Promise<NodeRecord> {
  try {
    return { ...saved, statement: await fetchStatement(saved.terms.url, saved.address, signal), at: Date.now() };
  } catch (error) {
    signal.throwIfAborted();
    out.note(`${describeError(error).message} These are its last figures.`);
    return saved;
  }
}

/** What somebody earned in the last days. Only the chain tells when somebody was paid: where it cannot be read, all else is still told. */
export async function recentEarnings(
  { loaded, signal }: CommandContext,
  client: Client,
  whose: Whose,
): Promise<{ readonly recent: (RecentEarnings & { readonly costPrices: Prices }) | undefined; readonly text: string }> {
  const speed = await knownSpeed(loaded.stateDir);
  const prices = pricesOf(loaded.config, speed?.watts, client);
  const who = whose.operator === undefined ? "This owner" : "This machine";
  try {
    const now = (await client.provider.getBlock("latest"))?.timestamp ?? Date.now() / 1000;
    const events = await readOwnWork(client, whose, startOfDays(now), signal);
    const hours = whose.operator === undefined ? [] : readNodeHours(loaded.databaseFile, startOfDays(now));
    const toNodes = hours.map(({ hour, amount }) => ({ at: hour, earned: -amount, coins: 0n, steps: 0n }));
    const recent = recentOf([...events, ...toNodes], now, prices, speed && speed.stepsPerSecond * speed.cores);
    return { recent: { ...recent, costPrices: prices }, text: recentText(recent, prices, who) };
  } catch (error) {
    signal.throwIfAborted();
    return { recent: undefined, text: `Recent earnings are unavailable: ${describeError(error).message}` };
  }
}

/** Unix seconds of a block; undefined if everything counts. */
async function timeOf(client: Client, block: number | undefined): Promise<number | undefined> {
  if (block === undefined || block <= client.deployment.block) return undefined;
  const found = await client.provider.getBlock(block);
  if (found === null) throw failure("ARGUMENT_INVALID", `--from-block: there is no block ${block} yet.`);
  return found.timestamp;
}

function text(
  { owner, operator, total, credit, withdrawn, direct, withheld, jobs }: PastEarnings,
  prices: string,
  rewards: Rewards | undefined,
  keepers: readonly Row[],
  toNodes: bigint | undefined,
): string {
  const head = pairs([
    ["owner", owner],
    ["operator", operator ?? "all"],
    ["earned", `${roughCon(total.earned)} with ${count(total.batches, "batch", "batches")}`],
    [
      "public nodes",
      toNodes === undefined
        ? undefined
        : `${roughCon(toNodes)} of that; ${roughCon(total.earned - toNodes)} are the owner's`,
    ],
    ["slashed", `${roughCon(total.slashed)} for ${count(total.refuted, "batch", "batches")} outvoted or proven wrong`],
    ["penalties", `${roughCon(total.penalties)} for ${count(total.late, "batch", "batches")} released or late`],
    ["paid directly", direct === undefined ? undefined : `${roughCon(direct)} with settlements, all operators`],
    ["withdrawn", `${roughCon(withdrawn)} by the owner, all operators`],
    ["credited", `${roughCon(credit)}, not withdrawn yet`],
    ["withheld", withheld ? `${roughCon(withheld)} until outputs are delivered, all operators` : undefined],
    ...keepers,
    ["rewards", rewards && describeRewards(rewards)],
    ["market pays", prices],
  ]);
  const rows = Object.entries(jobs).map(
    ([job, sum]): Row => [job, `${roughCon(sum.earned)}, ${count(sum.batches, "batch", "batches")}`],
  );
  return rows.length === 0 ? head : `${head}\n\nBy job:\n${pairs(rows)}`;
}

/** Of protocol fees, for past months. */
function describeRewards({ claimed, claimable }: Rewards): string {
  const due = claimable.reduce((sum, { amount }) => sum + amount, 0n);
  return `${roughCon(claimed)} of protocol fees came back${due === 0n ? "" : `, ${roughCon(due)} can be claimed`}`;
}
