import { toNumber } from "@conun/cli-kit/internal";
import { isProvable, windowSeconds } from "@conun/sdk/protocol";
import type { PaidWork } from "./paid-work.ts";
import { HOUR, type HourShare } from "./share.ts";

/** Whole CON that are recommended at least, for votes and for proofs each. */
export const TRIAL = 5n;

/** Stake that work needs, in whole CON. */
export interface StakeNeeded {
  readonly votes: bigint;
  readonly proofs: bigint;
}

/** Bonds of the largest kind that there is room for at least: one result waits while the next is computed. */
const LEAST = 2;

/** The most stake that this machine's part of the work would have bound at a time. */
export function stakeNeeded(suited: readonly PaidWork[], hours: readonly HourShare[]): StakeNeeded {
  const [proofs = [], votes = []] = [true, false].map((provable) =>
    suited.filter(({ job }) => isProvable(job.spec) === provable),
  );
  return { votes: mostBound(votes, hours), proofs: mostBound(proofs, hours) };
}

function mostBound(work: readonly PaidWork[], hours: readonly HourShare[]): bigint {
  const from = hours[0]?.start ?? 0;
  const bound = hours.map(() => 0);
  let largest = 0;
  for (const { job, at, steps } of work) {
    const window = windowSeconds(job.spec, steps);
    const first = Math.floor((at - from) / HOUR);
    const amount = toNumber(job.spec.bond);
    const last = first + Math.ceil(window / HOUR);
    largest = Math.max(largest, amount);
    for (let hour = first; hour < Math.min(last, hours.length); hour++) {
      const part = Math.min(1, window / HOUR);
      bound[hour] = (bound[hour] ?? 0) + amount * part * (hours[first]?.share ?? 0);
    }
  }
  return BigInt(Math.ceil(Math.max(LEAST * largest, ...bound)));
}
