// A dispute puts all of a worker's results in its job on hold, for up to 15 hours after a refutation. Their bonds stay reserved.
import { formatCon } from "@conun/sdk";
import { type Refusal, refuse } from "./refusal.ts";

/** Amounts are wei of CON, and count the batches that are about to be claimed. */
export interface HoldShare {
  readonly want: number;
  /** Above zero, as in every job that can be on hold. */
  readonly bond: bigint;
  /** The most that the worker reserves at a time for such jobs. */
  readonly usable: bigint;
  /** Bonds in all jobs that are on hold. */
  readonly held: bigint;
}

type Room = { readonly count: number } | Refusal;

const quarters = (count: bigint, amount: bigint): bigint => (count * amount) / 4n;

/**
 * How many more batches of a job on hold may be taken, at most `want`. Such jobs get a quarter of the stake together, or three
 * quarters if that finishes a job that would otherwise wait for the end of the hold.
 *
 * @param unwanted The bonds of the job's remaining batches; undefined if an owner that is not on hold there could take them.
 */
export function roomOnHold({ want, bond, usable, held }: HoldShare, unwanted: bigint | undefined): Room {
  const finishes = unwanted !== undefined && held + unwanted <= quarters(3n, usable);
  const most = quarters(finishes ? 3n : 1n, usable);
  const fitting = Number((most - held) / bond);
  if (fitting >= 1) return { count: Math.min(want, fitting) };
  return refuse("job-on-hold", `${formatCon(held)} CON are in jobs on hold, which may have ${formatCon(most)} CON`);
}

/**
 * The same for a job that a public node can put on hold at any time. It gets three quarters of the stake that is not on hold,
 * and always one bond.
 *
 * @param inJob The bonds in this job.
 */
export function roomBeforeHold({ want, bond, usable, held }: HoldShare, inJob: bigint): Room {
  const most = quarters(3n, usable - held);
  const fitting = Math.max(Number((most - inJob) / bond), inJob === 0n ? 1 : 0);
  if (fitting >= 1) return { count: Math.min(want, fitting) };
  return refuse("stake-at-risk", `one job may have ${formatCon(most)} CON, so that a hold leaves stake for others`);
}
