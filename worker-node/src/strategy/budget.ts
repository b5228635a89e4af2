import { isReserved, type JobView } from "./view.ts";

interface PricedJob {
  readonly job: JobView;
  readonly worstCase: (batch: bigint) => bigint;
}

/** Wei that a claim takes from the job's free budget. A batch that was claimed before has its reservation. */
export const reservedBy = ({ job, worstCase }: PricedJob, batch: bigint): bigint =>
  isReserved(job, batch) ? 0n : worstCase(batch);

/** The claims that a budget covers together, in their order. One that reserves nothing always fits. */
export function withinBudget<T>(claims: readonly T[], budget: bigint, reserves: (claim: T) => bigint): T[] {
  let left = budget;
  return claims.filter((claim) => {
    const wei = reserves(claim);
    if (wei > 0n && wei > left) return false;
    left -= wei;
    return true;
  });
}
