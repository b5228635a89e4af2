import { type Address, batchCount, currentAssignments, type JobSpec } from "@conun/sdk";
import type { JobView } from "./view.ts";

/** A claim on chain that has no commitment yet. */
export interface OpenClaim {
  readonly batch: bigint;
  readonly slot: number;
  readonly operator: Address;
  readonly owner: Address;
  /** Unix seconds. */
  readonly claimedAt: number;
}

/** When a claim with this deadline was made, in Unix seconds. */
export const claimTime = ({ commitTimeout }: JobSpec, deadline: number): number => deadline - commitTimeout;

export function openClaims({ spec, batches }: JobView): OpenClaim[] {
  const claims: OpenClaim[] = [];
  for (const view of batches.values()) {
    if (view.status !== "open") continue;
    for (const { status, slot, operator, owner, deadline } of currentAssignments(view)) {
      if (status !== "claimed") continue;
      claims.push({ batch: view.batch, slot, operator, owner, claimedAt: claimTime(spec, deadline) });
    }
  }
  return claims;
}

/** Rounds of work until workers with so many claims have taken all untouched batches of a job. */
export function roundsLeft({ spec, batches }: JobView, claims: number): number {
  return claims === 0 ? Number.POSITIVE_INFINITY : (Number(batchCount(spec)) - batches.size) / claims;
}
