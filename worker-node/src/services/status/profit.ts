import { count, moneyText, roughly, toNumber } from "@conun/cli-kit/internal";
import type { Hex } from "@conun/sdk";
import { type CostBasis, costOf, type Reckoning } from "../../strategy/reckoning.ts";

/** Whether a worker can tell a loss, and what it waits for. */
export interface ProfitStatus {
  /** Which costs have a known price. */
  readonly counts: { readonly gas: boolean; readonly electricity: boolean };
  /** Whether it takes work that does not pay, because its owner says so. */
  readonly atALoss: boolean;
  readonly playMoney: boolean;
  /** Batches whose settlement waits for cheaper gas. */
  readonly putOff: number;
  /** While it has nothing in hand and jobs are there that do not pay: the one that is nearest to it. */
  readonly waits?: Shortfall | undefined;
}

/** By how much a job does not pay. */
export interface Shortfall {
  readonly job: Hex;
  /** Of the two amounts for an hour of a core: the owner's, the network's, or `CON`. Empty if the owner named none. */
  readonly currency: string;
  readonly needsPerHour: number;
  readonly paysPerHour: number;
  /** What so many batches together bring and cost; wei of CON as decimal text. */
  readonly batches: number;
  readonly pay: string;
  readonly gas: string;
  readonly electricity: string;
  readonly risk: string;
}

/** @param nearest The job that is nearest to paying, if the worker waits. */
export function profitOf(
  { atALoss, coinsPerCon, money, perCoreHour, playMoney }: CostBasis,
  nearest?: { readonly job: Hex; readonly reckoning: Reckoning },
  putOff = 0,
): ProfitStatus {
  const counts = { gas: coinsPerCon !== undefined, electricity: perCoreHour !== undefined };
  if (nearest === undefined) return { counts, atALoss, playMoney, putOff };
  const { batches, seconds, pay, gas, electricity, risk } = nearest.reckoning;
  const perHour = (wei: bigint) => (toNumber(wei) * money.perCon * 3600) / Math.max(seconds, 1e-3);
  const waits = {
    ...{ job: nearest.job, currency: money.currency, batches },
    ...{ needsPerHour: perHour(costOf(nearest.reckoning)), paysPerHour: perHour(pay) },
    ...{ pay: `${pay}`, gas: `${gas}`, electricity: `${electricity}`, risk: `${risk}` },
  };
  return { counts, atALoss, playMoney, putOff, waits };
}

export const waitsText = ({ currency, needsPerHour, paysPerHour }: Shortfall): string =>
  `waits for jobs above ${moneyText(needsPerHour, currency)} per core-hour; the best now pays ${roughly(paysPerHour)}`;

export const putOffText = (batches: number): string =>
  `${count(batches, "batch waits", "batches wait")} for cheaper gas before settlement; the pay is safe`;

/** What a worker takes, in a line. */
export function takesText({ atALoss, counts, playMoney, waits }: ProfitStatus): string {
  if (waits !== undefined) return waitsText(waits);
  if (atALoss) return "also takes work at a loss, as price.at_a_loss says";
  if (!counts.gas && !counts.electricity)
    return playMoney ? "takes any price: these are test tokens" : "cannot detect a loss";
  if (!counts.gas) return "takes what pays its electricity; gas and risk are not counted without watch.coins_per_con";
  if (counts.electricity) return "takes what pays its gas, electricity and risk";
  return "takes what pays its gas and risk; electricity is not counted without cost.per_kwh and cost.con_price";
}

/** What an owner has to know whose worker may pay more for gas than it earns; undefined if it cannot, or that is wanted. */
export function cannotTell(
  profit: ProfitStatus | undefined,
): Readonly<Record<"code" | "what" | "todo", string>> | undefined {
  if (profit === undefined || profit.counts.gas || profit.atALoss || profit.playMoney) return undefined;
  return {
    code: "no-prices",
    what: "The worker cannot detect a loss: the network gives no price of CON in the native token.",
    todo: "Set watch.coins_per_con; for electricity, cost.per_kwh and cost.con_price too.",
  };
}
