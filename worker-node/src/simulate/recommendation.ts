import { CON, fromUnits } from "@conun/sdk";
import { max, reservedStake, stakeToReserve } from "@conun/sdk/internal";
import { exposureSentence } from "../cli/exposure.ts";
import { type Exposure, exposureOf, type RiskLimit } from "../strategy/exposure.ts";
import type { Advice } from "./advice.ts";
import { type StakeNeeded, TRIAL } from "./stake.ts";
import type { SimulatedWeek } from "./week.ts";
import { reservedFor, type Workload, workloadText } from "./workload.ts";

/** A usual bond is ten times the least penalty at least, and one result waits while the next is computed. */
const PENALTIES = 20n;

/** The stake that `simulate` recommends, and `stake setup` takes where no amount is named. */
export interface Recommendation extends StakeNeeded {
  /** Whether the market has no past to go by. */
  readonly isTrial: boolean;
  /** Whether the limit at a time would have held work of the week back. */
  readonly isLimited: boolean;
  readonly exposure: Exposure;
  readonly workload: Workload;
}

export interface StakeTerms {
  /** The least penalty of the market, in units of stake. */
  readonly expiryFloor: bigint;
  readonly limit: RiskLimit;
  readonly unbondingSeconds: number;
  readonly workload: Workload;
}

const wholeCon = (wei: bigint): bigint => (wei + CON - 1n) / CON;

/** The stake with which default jobs can reserve so many wei. Container and private jobs use the part for votes. */
function stakeFor(reserved: bigint, { expiryFloor, limit, workload }: StakeTerms): StakeNeeded {
  const least = max(TRIAL, wholeCon(fromUnits(PENALTIES * expiryFloor)));
  const needed = max(least, wholeCon(limit === "half" ? stakeToReserve(reserved) : reserved));
  return workload.batch.isOptimistic ? { votes: least, proofs: needed } : { votes: needed, proofs: least };
}

/** The least stake that is of use for default jobs. */
export const leastStake = (terms: StakeTerms): StakeNeeded => stakeFor(reservedStake(terms.workload.batch, 0), terms);

/** Undefined where the week speaks against staking. */
export function recommendationOf(
  { kept, market, stake }: Pick<SimulatedWeek, "kept" | "market" | "stake">,
  terms: StakeTerms,
): Recommendation | undefined {
  const { workload } = terms;
  const isTrial = market.results === 0;
  if (!isTrial && kept <= 0n) return undefined;
  // The week is simulated for this machine's own cores.
  const isDemandKnown = !isTrial && workload.nodeThreads === undefined;
  const planned = isDemandKnown ? leastStake(terms) : stakeFor(reservedFor(workload), terms);
  const votes = max(stake.votes, planned.votes);
  const proofs = max(stake.proofs, planned.proofs);
  const exposure = exposureOf({ ...terms, allocated: (votes + proofs) * CON });
  const isLimited = exposure.atOnce < (stake.votes + stake.proofs) * CON;
  return { votes, proofs, isTrial, isLimited, exposure, workload };
}

/** The advice, after what can be lost by the stake that is recommended. */
export function withRisk(advice: Advice, { votes, proofs, isLimited, exposure, workload }: Recommendation): Advice {
  const lines = [
    workloadText(workload),
    `Without an amount, conun-worker stake setup stakes ${votes + proofs} CON.`,
    ...(workload.nodeThreads === undefined ? [] : ["As nodes join, conun-worker doctor says when they need more."]),
    exposureSentence(exposure),
    ...(isLimited ? ["The busiest hours would have needed more at a time: stake.max_at_risk allows more."] : []),
  ];
  return { ...advice, text: `${lines.join("\n")}\n\n${advice.text}` };
}
