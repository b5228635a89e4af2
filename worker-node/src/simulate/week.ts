import type { Address, Client } from "@conun/sdk";
import type { GasTariff } from "@conun/sdk/internal";
import { costBasisOf, type PricedNetwork } from "../config/cost-basis.ts";
import { policyOf } from "../config/policy.ts";
import type { Config } from "../config/schema.ts";
import { type Costs, costsOf, keptOf, type Prices, pricesOf } from "./costs.ts";
import { type HeldBack, heldBack } from "./held-back.ts";
import { judgeWork } from "./judge.ts";
import { type PaidWork, type PastMarket, readPastMarket } from "./paid-work.ts";
import { type FreeTime, HOUR, type HourShare, shareHours } from "./share.ts";
import type { Speed } from "./speed.ts";
import { type StakeNeeded, stakeNeeded } from "./stake.ts";

const DAYS = 7;
const HOURS = DAYS * 24;
const SHARED =
  "The paid work of each hour is shared in equal parts among the workers who were there and this machine, as far as it has time for its part.";

/** What a machine would have earned in one hour. Amounts in wei of CON. */
export interface SimulatedHour extends HourShare {
  /** After the costs that are known. */
  readonly kept: bigint;
}

/** What workers of the market were paid in the same time. Amounts in wei of CON, before their costs. */
export interface PaidWorkers {
  readonly workers: number;
  readonly jobs: number;
  readonly results: number;
  readonly earned: bigint;
  readonly median: bigint;
  readonly most: bigint;
}

/** What a machine would have earned in a past week. Amounts in wei of CON. */
export interface SimulatedWeek {
  /** Unix seconds. */
  readonly from: number;
  readonly to: number;
  readonly speed: Speed;
  readonly prices: Prices;
  readonly earned: bigint;
  /** Results that it would have been paid for. */
  readonly results: number;
  readonly costs: Costs;
  /** After the costs that are known in CON. */
  readonly kept: bigint;
  readonly hours: readonly SimulatedHour[];
  readonly heldBack: readonly HeldBack[];
  readonly market: PaidWorkers;
  readonly stake: StakeNeeded;
  /** What it rests on, in sentences. */
  readonly model: readonly string[];
}

export interface WeekOptions {
  readonly config: Config;
  readonly network: PricedNetwork;
  /** What gas costs now, by which work is chosen; undefined where it has no known worth. */
  readonly tariff?: GasTariff | undefined;
  readonly speed: Speed;
  readonly free: FreeTime;
  /** The machine's own operator, which is no rival of itself; undefined if it has none. */
  readonly self: Address | undefined;
  /** Contracts that may judge results. */
  readonly resolvers: readonly Address[];
}

/** The last seven days of a market. */
export interface PastWeek extends PastMarket {
  /** Unix seconds. */
  readonly from: number;
  readonly to: number;
}

export async function readPastWeek(client: Client, signal: AbortSignal): Promise<PastWeek> {
  const to = (await client.provider.getBlock("latest"))?.timestamp ?? Math.floor(Date.now() / 1000);
  const from = (Math.floor(to / HOUR) + 1 - HOURS) * HOUR;
  return { ...(await readPastMarket(client, from, signal)), from, to };
}

/** Works out what a machine would have earned in a week. */
export function weekOf({ work, feePerResult, from, to }: PastWeek, options: WeekOptions): SimulatedWeek {
  const { config, network, tariff, speed, free, self, resolvers } = options;
  const policy = policyOf(config, resolvers);
  const costing = { basis: costBasisOf(config, network, speed), tariff };
  const judged = work.map((one) => ({ work: one, refusal: judgeWork(one, policy, config.work, speed, costing) }));
  const suited = judged.flatMap((one) => (one.refusal === undefined ? [one.work] : []));
  const refused = judged.flatMap(({ work, refusal }) => (refusal === undefined ? [] : [{ work, refusal }]));
  const stepsPerSecond = speed.stepsPerSecond * speed.cores;
  const shares = shareHours({ from, hours: HOURS, suited, stepsPerSecond, free, self });
  const prices = pricesOf(config, speed.watts, network);
  const coinsFor = (results: number) => BigInt(Math.round(Number(feePerResult) * results));
  const costsFor = (results: number, seconds: number) => costsOf({ coins: coinsFor(results), seconds }, prices);
  const hours = shares.map((hour) => ({ ...hour, kept: keptOf(hour.pay, costsFor(hour.results, hour.busySeconds)) }));
  const results = total(hours, (hour) => hour.results);
  const costs = costsFor(
    results,
    total(hours, (hour) => hour.busySeconds),
  );
  const earned = hours.reduce((sum, { pay }) => sum + pay, 0n);
  return {
    ...{ from, to, speed, prices, earned, results, costs, hours },
    kept: keptOf(earned, costs),
    heldBack: heldBack(refused),
    market: paidWorkers(work),
    stake: stakeNeeded(suited, hours),
    model: [SHARED, free.source],
  };
}

function paidWorkers(work: readonly PaidWork[]): PaidWorkers {
  const payOf = (some: readonly PaidWork[]) => some.reduce((sum, { pay }) => sum + pay, 0n);
  const paid = [...Map.groupBy(work, ({ operator }) => operator).values()].map(payOf);
  const sorted = paid.sort((a, b) => (a < b ? -1 : 1));
  return {
    workers: sorted.length,
    jobs: new Set(work.map(({ job }) => job.id)).size,
    results: work.length,
    earned: payOf(work),
    median: sorted[Math.floor((sorted.length - 1) / 2)] ?? 0n,
    most: sorted.at(-1) ?? 0n,
  };
}

function total<T>(items: readonly T[], value: (item: T) => number): number {
  return items.reduce((sum, item) => sum + value(item), 0);
}
