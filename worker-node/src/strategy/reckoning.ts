import type { JobSpec } from "@conun/sdk";
import type { GasTariff } from "@conun/sdk/internal";
import { gasInCon, haulGas, shareOf, withdrawalGas } from "@conun/sdk/protocol";
import { taskPay } from "./price.ts";

/** Batches of a job that are claimed in one transaction, at most. */
export const AT_ONCE = 16;
/** Of earnings their withdrawal takes one in so many parts at most: it waits for that. */
export const WITHDRAWAL_PARTS = 100n;

/** What a worker counts its costs with. A cost whose price is not known is not counted. */
export interface CostBasis {
  /** Wei of the chain's coin that a CON is worth. */
  readonly coinsPerCon: bigint | undefined;
  /** Wei of CON for the electricity of an hour of a core. */
  readonly perCoreHour: bigint | undefined;
  /** Cores that draw as much power as one GPU. */
  readonly coresPerGpu?: number;
  /** Share by which gas may become dearer. */
  readonly gasReserve: number;
  /** Chance of losing the bond of a batch. */
  readonly risk: number;
  /** Whether the owner wants work that does not pay too. */
  readonly atALoss: boolean;
  readonly playMoney: boolean;
  /** In which amounts are told; its name may be empty. */
  readonly money: { readonly currency: string; readonly perCon: number };
}

/** A batch as it is expected to be, or was. */
export interface BatchLoad {
  readonly tasks: number;
  /** Of all its tasks. */
  readonly steps: bigint;
  /** Of a core, that are still to be computed. */
  readonly seconds: number;
  /** Wei for 10^9 steps. */
  readonly stepPrice: bigint;
}

/** What of a job decides whether its batches pay. */
export interface Deal {
  readonly spec: JobSpec;
  /** Protocol fee off the worker's pay, parts of a million. */
  readonly providerFee: number;
  readonly claimsFirst: boolean;
}

/** What batches bring and cost, in wei of CON. */
export interface Reckoning {
  readonly batches: number;
  /** Of a core. */
  readonly seconds: number;
  /** Protocol fee taken off. */
  readonly pay: bigint;
  readonly gas: bigint;
  readonly electricity: bigint;
  readonly risk: bigint;
}

/** Whether work is chosen by its costs. */
export const countsCosts = ({ atALoss, coinsPerCon, perCoreHour }: CostBasis): boolean =>
  !atALoss && (coinsPerCon !== undefined || perCoreHour !== undefined);

export const costOf = ({ gas, electricity, risk }: Reckoning): bigint => gas + electricity + risk;
export const netOf = (reckoning: Reckoning): bigint => reckoning.pay - costOf(reckoning);
/** How much of the costs the pay covers: 1 is all. */
export const coverOf = (reckoning: Reckoning): number => Number(reckoning.pay) / Number(costOf(reckoning));

/**
 * What batches that are taken together bring and cost, from their claim until their pay is with the owner.
 *
 * @param tariff Undefined: gas is not counted, nor risk, for jobs pay for neither where gas has no known worth.
 */
export function reckon(
  { spec, providerFee, claimsFirst }: Deal,
  loads: readonly BatchLoad[],
  { gasReserve, perCoreHour = 0n, risk }: Pick<CostBasis, "gasReserve" | "perCoreHour" | "risk">,
  tariff: GasTariff | undefined,
): Reckoning {
  const batches = loads.length;
  let [pay, seconds] = [0n, 0];
  for (const load of loads) {
    // All tasks of a batch are paid as one would be that took their steps and their fees.
    pay += taskPay({ ...spec, taskFee: spec.taskFee * BigInt(load.tasks) }, load.stepPrice, load.steps, providerFee);
    seconds += load.seconds;
  }
  let [gas, atRisk] = [0n, 0n];
  if (tariff !== undefined) {
    const now = gasInCon(haulGas(spec, { batches, claimsFirst }, tariff.wordGas), tariff);
    const [whole, part] = [gasInCon(withdrawalGas(tariff.wordGas), tariff), pay / WITHDRAWAL_PARTS];
    gas = now + shareOf(now, gasReserve) + (whole < part ? whole : part);
    atRisk = shareOf(spec.bond * BigInt(batches), risk);
  }
  const electricity = shareOf(perCoreHour, seconds) / 3600n;
  return { batches, seconds, pay, gas, electricity, risk: atRisk };
}

/** The fewest batches like one that pay together; where none do, the most that can be taken together. */
export function reckonFewest(
  deal: Deal,
  load: BatchLoad,
  basis: Parameters<typeof reckon>[2],
  tariff: GasTariff | undefined,
): Reckoning {
  const most = Math.min(AT_ONCE, Math.ceil(Number(deal.spec.taskCount) / deal.spec.batchSize));
  for (const loads = [load]; ; loads.push(load)) {
    const reckoning = reckon(deal, loads, basis, tariff);
    if (netOf(reckoning) >= 0n || loads.length >= most) return reckoning;
  }
}

/** A batch of so many tasks, each like one that was run. */
export function loadOf(
  tasks: number,
  { steps, seconds }: { readonly steps: bigint; readonly seconds: number },
  stepPrice: bigint,
): BatchLoad {
  return { tasks, steps: steps * BigInt(tasks), seconds: seconds * tasks, stepPrice };
}
