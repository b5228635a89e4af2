// What can wait for cheaper gas. Nothing is lost by that: a result whose window is over cannot be challenged any more.
import { type Address, batchCount, type JobSpec, sameAddress } from "@conun/sdk";
import type { GasTariff } from "@conun/sdk/internal";
import { gasInCon, REFUND_GAS, settlementGas, withdrawalGas } from "@conun/sdk/protocol";
import { type BatchLoad, type Deal, netOf, reckon, WITHDRAWAL_PARTS } from "./reckoning.ts";
import type { BatchView, JobView } from "./view.ts";

/** Seconds after which gas is not expected to be as cheap again as it was. */
export const PATIENCE_SECONDS = 86_400;
/** For what is done: no reserve is needed for it, and nothing is at risk. */
const GAS_ALONE = { gasReserve: 0, perCoreHour: undefined, risk: 0 } as const;

/**
 * Whether batches are settled now: when they pay at this price of gas, and after a day when pay and bonds that come free are
 * more than the settlement takes.
 *
 * @param waited Seconds since their windows ended.
 */
export function isTimeToSettle(deal: Deal, loads: readonly BatchLoad[], waited: number, tariff: GasTariff): boolean {
  const reckoning = reckon(deal, loads, GAS_ALONE, tariff);
  if (netOf(reckoning) >= 0n) return true;
  const freed = reckoning.pay + deal.spec.bond * BigInt(loads.length);
  return waited >= PATIENCE_SECONDS && freed > gasInCon(settlementGas(deal.spec, loads.length), tariff);
}

/** Whether credited wei of CON are withdrawn now. */
export const isTimeToWithdraw = (credit: bigint, tariff: GasTariff): boolean =>
  gasInCon(withdrawalGas(tariff.wordGas), tariff) * WITHDRAWAL_PARTS <= credit;

/** Whether what a worker's batches of a job leave pays for its refund too. They have their own part of it in their gas. */
export function isTimeToRefund(deal: Deal, own: readonly BatchLoad[], tariff: GasTariff): boolean {
  const left = own.reduce((sum, load) => sum + netOf(reckon(deal, [load], GAS_ALONE, tariff)), 0n);
  const all = batchCount(deal.spec);
  return left >= gasInCon((REFUND_GAS * (all - BigInt(own.length))) / all, tariff);
}

/** A batch that is computed. */
export const doneLoad = (spec: JobSpec, { count, stepPrice }: BatchView, steps = 0n): BatchLoad => ({
  ...{ tasks: count, steps, seconds: 0 },
  stepPrice: stepPrice ?? spec.minStepPrice,
});

/** The batches of a job that an operator has committed to. Steps count once they are shown. */
export function ownLoads({ spec, batches }: JobView, operator: Address): BatchLoad[] {
  return [...batches.values()].flatMap((batch) =>
    batch.assignments
      .filter((one) => sameAddress(one.operator, operator) && ["committed", "revealed", "paid"].includes(one.status))
      .map(({ totalSteps }) => doneLoad(spec, batch, totalSteps)),
  );
}
