import { CON, fromUnits } from "@conun/sdk";
import { exposureSentence } from "../cli/exposure.ts";
import { type Exposure, exposureOf, type RiskLimit } from "../strategy/exposure.ts";
import type { Advice } from "./advice.ts";
import { type StakeNeeded, TRIAL } from "./stake.ts";
import type { SimulatedWeek } from "./week.ts";

/** A usual bond is ten times the least penalty at least, and one result waits while the next is computed. */
const PENALTIES = 20n;

/** The stake that `simulate` recommends, and `stake setup` takes where no amount is named. */
export interface Recommendation extends StakeNeeded {
  /** Whether the market has no past to go by. */
  readonly isTrial: boolean;
  readonly exposure: Exposure;
}

export interface StakeTerms {
  /** The least penalty of the market, in units of stake. */
  readonly expiryFloor: bigint;
  readonly limit: RiskLimit;
  readonly unbondingSeconds: number;
}

/** Undefined where the week speaks against staking. */
export function recommendationOf(
  { kept, market, stake }: Pick<SimulatedWeek, "kept" | "market" | "stake">,
  { expiryFloor, ...terms }: StakeTerms,
): Recommendation | undefined {
  const isTrial = market.results === 0;
  if (!isTrial && kept <= 0n) return undefined;
  const least = (fromUnits(PENALTIES * expiryFloor) + CON - 1n) / CON;
  const trial = least > TRIAL ? least : TRIAL;
  // Container and private jobs use the stake for votes, and a week without any says nothing about a pool's next one.
  const votes = isTrial || stake.votes < trial ? trial : stake.votes;
  const proofs = isTrial ? trial : stake.proofs;
  return { votes, proofs, isTrial, exposure: exposureOf({ ...terms, allocated: (votes + proofs) * CON }) };
}

/** The advice, after what can be lost by the stake that is recommended. */
export function withRisk(advice: Advice, { votes, proofs, isTrial, exposure }: Recommendation): Advice {
  const stakes = `conun-worker stake setup stakes ${votes + proofs} CON${isTrial ? ", enough to try this market" : ""}.`;
  const isBound = !isTrial && exposure.atOnce < exposure.inAll;
  const lines = [
    `Without an amount, ${stakes}`,
    exposureSentence(exposure),
    ...(isBound ? ["The busiest hours would have needed all of it at a time: stake.max_at_risk allows more."] : []),
  ];
  return { ...advice, text: `${lines.join("\n")}\n\n${advice.text}` };
}
