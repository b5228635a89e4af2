import type { Reference } from "./batch.ts";
import { greatest } from "./extremes.ts";

/** Parts of a whole. */
export const MILLION = 1_000_000n;
const PRICED_STEPS = 10n ** 9n;

/** Wei for steps at a price for 10^9 of them. */
export const paidFor = (steps: bigint, price: bigint): bigint => (steps * price) / PRICED_STEPS;

/** The most that a batch can pay one worker, in wei: every task runs to its limit, at the highest price. */
export function mostPaid({ spec }: Reference): bigint {
  const steps = BigInt(spec.batchSize) * spec.limits.steps;
  return spec.taskFee * BigInt(spec.batchSize) + paidFor(steps, spec.maxStepPrice);
}

/** What a worker gets of a price, the provider's fee taken off. */
export function earnedOf(price: bigint, providerFee: number): bigint {
  return price - (price * BigInt(providerFee)) / MILLION;
}

/** Provider's fees that bring the rate of audits as low as it gets: 1.5 g / (g + B + record) is five sixths of what it was. */
export function fullRecord(job: Reference): bigint {
  return (mostPaid(job) + job.spec.bond / 2n) / 5n;
}

/**
 * What comes back of fees that somebody paid itself: three tenths of the provider's, and by its part of all stake a tenth
 * of all fees.
 */
export function rewardFor(providerFees: bigint, { stage }: Reference): bigint {
  const { requesterFee, providerFee } = stage.parameters.terms;
  const fees = (providerFees * BigInt(requesterFee + providerFee)) / BigInt(providerFee);
  return (providerFees * 3n) / 10n + (fees * stage.assumptions.coalition) / (10n * MILLION);
}

/** How often a lie is met by an audit that does not fall to the liar's own coalition, in parts of a million. */
export function watchedBy(job: Reference, auditRate: bigint): bigint {
  return (auditRate * (MILLION - job.stage.assumptions.coalition)) / MILLION;
}

/** Average of two outcomes of which the second has the probability `watched`, in parts of a million. */
export const average = (unseen: bigint, found: bigint, watched: bigint): bigint =>
  (unseen * (MILLION - watched) + found * watched) / MILLION;

/** What each has of the half of a reward that all share who knew: a liar under so many names, and whoever found it. */
export const partOf = (bond: bigint, names: bigint): bigint => bond / 4n / (names + 1n);

/** How many pledges a liar does best to make, if each of them costs so much: one more would cost more than it saves. */
export function bestNames(bond: bigint, each: bigint): bigint {
  const ratio = Number(bond / 4n) / Number(each);
  return BigInt(Math.floor((Math.sqrt(1 + 4 * ratio) - 1) / 2));
}

/**
 * The bond at which a lie comes to nothing: `(1 - p) gain = p (bond / 2 + besides)`.
 *
 * @param watched p in parts of a million.
 * @param besides What being found costs beyond the half that is burned.
 */
export const leastBond = (gain: bigint, watched: bigint, besides: bigint): bigint =>
  2n * ((gain * (MILLION - watched)) / watched - besides);

/** Wei of stake for a claim that was held for so many seconds and not finished; `reserved` is what the batch ties up. */
export function expiryPenalty(job: Reference, reserved: bigint, held: number): bigint {
  const { expiryRate, expiryFloor } = job.stage.parameters.terms;
  const unit = 10n ** 12n;
  const day = 86_400n * MILLION * unit;
  const grown = (reserved * BigInt(expiryRate) * BigInt(held) + day - 1n) / day;
  const units = greatest([grown, BigInt(expiryFloor)]);
  if (units * unit > job.spec.bond) throw new Error("the bond is less than the penalty");
  return units * unit;
}
