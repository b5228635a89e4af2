import type { Address, JobId } from "../protocol/primitives.ts";
import type { PastEarnings, WorkSum } from "./questions.ts";

/** Whose, once that is known. */
export interface Earner {
  readonly owner: Address;
  readonly operator: Address | undefined;
  readonly from: number | undefined;
}

/** What is told of an earner beside the work itself. */
export interface Accounts {
  readonly credit: bigint;
  readonly withdrawn: bigint;
  /** By all operators since the beginning. */
  readonly earnedByOwner: bigint;
  /** Of that, until outputs are delivered; undefined: nothing. */
  readonly withheld?: bigint | undefined;
}

/** Adds it all up. */
export function earningsOf(
  { owner, operator, from }: Earner,
  jobs: Readonly<Record<JobId, WorkSum>>,
  { credit, withdrawn, earnedByOwner, withheld = 0n }: Accounts,
): PastEarnings {
  const total = Object.values<WorkSum>(jobs).reduce(plus, NOTHING);
  const direct = from === undefined ? earnedByOwner - withdrawn - credit - withheld : undefined;
  const waits = from === undefined && withheld > 0n;
  return { owner, operator, total, jobs, credit, withdrawn, ...(waits && { withheld }), direct };
}

/** No work. */
export const NOTHING: WorkSum = { batches: 0, earned: 0n, refuted: 0, slashed: 0n, late: 0, penalties: 0n };

/** Both together. */
export function plus(a: WorkSum, b: WorkSum): WorkSum {
  return {
    batches: a.batches + b.batches,
    earned: a.earned + b.earned,
    refuted: a.refuted + b.refuted,
    slashed: a.slashed + b.slashed,
    late: a.late + b.late,
    penalties: a.penalties + b.penalties,
  };
}
