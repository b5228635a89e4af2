import type { JobSpec, Terms } from "./market.ts";
import { ZERO_HASH } from "./primitives.ts";

/**
 * The terms as they hold for a job: one that a research project pays for alone, which has no budget of its own, pays no
 * protocol fees.
 */
export function termsFor<T extends Pick<Terms, "requesterFee" | "providerFee">>(
  { project, budget = 0n }: Pick<JobSpec, "project"> & Partial<Pick<JobSpec, "budget">>,
  terms: T,
): T {
  return project === ZERO_HASH || budget !== 0n ? terms : { ...terms, requesterFee: 0, providerFee: 0 };
}
