import { fromUnits, type JobSpec, toUnits } from "@conun/sdk";
import type { Terms } from "@conun/sdk/internal";

/** Claims of a slot that the market takes back for free; as in `Leaving.sol`. */
const FREE_TURNS = 3;
/** Seconds from the decision to stop until the hand-backs are mined. */
export const STOP_SECONDS = 60;
/** `expiryRate` is in millionths a day. */
const RATE_DIVISOR = 1_000_000n * 86_400n;

/** A claim without a commitment. */
export interface OpenClaim {
  readonly spec: Pick<JobSpec, "bond" | "commitTimeout" | "postingDeadline">;
  readonly terms: Pick<Terms, "expiryFloor" | "expiryRate">;
  readonly turn: number;
  /** Wei of the job's budget that its batch has reserved. */
  readonly reserved: bigint;
}

/** Whether a claim is handed back for free if its owner's allowance covers it. `refilledBy` is as in {@link handBackCost}. */
export const mayUseAllowance = ({ spec, turn }: Pick<OpenClaim, "spec" | "turn">, refilledBy: number): boolean =>
  turn < FREE_TURNS && refilledBy <= spec.postingDeadline;

/**
 * The most wei of stake that handing these claims back costs. Their order is not known, so an allowance that does not cover all
 * of them counts for none.
 *
 * @param allowance Wei of bonds that the owner can still hand back for free.
 * @param refilledBy Unix seconds: the time of the hand-back plus the chain's `fillTimeout`.
 */
export function handBackCost(claims: readonly OpenClaim[], allowance: bigint, refilledBy: number): bigint {
  const eligible = claims.filter((claim) => mayUseAllowance(claim, refilledBy));
  const isCovered = eligible.reduce((sum, { spec }) => sum + spec.bond, 0n) <= allowance;
  const charged = isCovered ? claims.filter((claim) => !eligible.includes(claim)) : claims;
  return charged.reduce((sum, claim) => sum + highestPenalty(claim), 0n);
}

/** The penalty for a release at the claim's deadline; as in `Penalty.sol`. */
function highestPenalty({ spec, terms, reserved }: OpenClaim): bigint {
  const divisor = fromUnits(RATE_DIVISOR);
  const grown = (reserved * BigInt(terms.expiryRate) * BigInt(spec.commitTimeout) + divisor - 1n) / divisor;
  const [floor, bond] = [BigInt(terms.expiryFloor), toUnits(spec.bond)];
  const raised = grown > floor ? grown : floor;
  return fromUnits(((raised < bond ? raised : bond) + 3n) / 4n);
}
