import { type Address, type Hex, sameAddress } from "@conun/sdk";
import type { OpenClaim } from "./claims.ts";
import { ticketOf } from "./turns.ts";
import type { Self } from "./view.ts";

/** How many times the usual duration a claim may take before it is overdue. */
const OVERDUE = 1.4;

/** Seconds after which a claim is overdue. @param turn Seconds in which a commitment is mined and seen. */
export const overdueAfter = (usual: number, turn: number): number => OVERDUE * usual + turn;

/** What an operator has done in a job. */
export interface WorkRecord {
  /** Unix seconds of its latest claim. */
  readonly claimedAt: number;
  /** Seconds from claim to commitment of its latest result; undefined before the first. */
  readonly took: number | undefined;
}

/** A job without free batches. All workers read the same figures from the chain. Times in seconds. */
export interface JobTail {
  readonly id: Hex;
  readonly claims: readonly OpenClaim[];
  readonly workers: readonly Pick<Self, "operator" | "owner">[];
  readonly records: ReadonlyMap<Address, WorkRecord>;
  /** When the last untouched batch was claimed, in Unix seconds. */
  readonly exhaustedAt: number;
  /** Age from which a claim is overdue; also the length of the first backup's turn. */
  readonly overdue: number;
  /** By operator: since when it is known to be offline, in Unix seconds. Its claims are overdue from then on. */
  readonly offline?: ReadonlyMap<Address, number> | undefined;
  /** By operator: a later age from which its claims are overdue. */
  readonly overdueOf?: ((operator: Address) => number | undefined) | undefined;
  /** Workers that share each turn; 1 if left out. */
  readonly perTurn?: number;
  readonly now: number;
}

/**
 * The overdue batches that it is this worker's turn to back up, oldest claim first.
 *
 * All workers derive the same order for each batch: first those that keep the job's pace and have not just begun another batch,
 * and among them those with the fewest backups. The first starts at once, the next one turn later, and each further turn is twice
 * as long. A task that is simply long therefore gets few backups.
 */
export function dueBackups(tail: JobTail, self: Pick<Self, "operator" | "owner">): bigint[] {
  const { id, claims, records, exhaustedAt, overdue, overdueOf, offline, perTurn = 1, now } = tail;
  const overdueAt = ({ operator, claimedAt }: OpenClaim): number =>
    Math.min(claimedAt + (overdueOf?.(operator) ?? overdue), offline?.get(operator) ?? Number.POSITIVE_INFINITY);
  const late = claims
    .filter((claim) => now >= overdueAt(claim))
    .sort((a, b) => a.claimedAt - b.claimedAt || Number(a.batch - b.batch));
  const stalled = new Set(late.map(({ operator }) => operator));
  const holders = new Set(claims.map(({ operator }) => operator));
  const own = { ...self, ticket: ticketOf(id, self.operator), backups: 0 };
  const others = tail.workers
    .filter(({ operator }) => !sameAddress(operator, self.operator) && !offline?.has(operator))
    .map(({ operator, owner }) => ({ operator, owner, ticket: ticketOf(id, operator), backups: 0 }));
  const due: bigint[] = [];
  for (const claim of late) {
    const { batch, slot, owner } = claim;
    if (slot !== 0) continue;
    const from = Math.max(overdueAt(claim), exhaustedAt);
    const fitness = (operator: Address): number => {
      const record = records.get(operator);
      if (stalled.has(operator)) return 3;
      // Before the usual time has passed, the other holders are still at their own batches.
      if (offline?.has(claim.operator) && holders.has(operator)) return 3;
      if (record?.took === undefined || record.took > overdue) return 2;
      return record.claimedAt > from - overdue / 3 ? 1 : 0;
    };
    const order = [own, ...others]
      .filter((worker) => worker.owner !== owner)
      .map((worker) => ({ worker, fitness: fitness(worker.operator), ticket: worker.ticket(batch) }))
      .sort((a, b) => a.fitness - b.fitness || a.worker.backups - b.worker.backups || a.ticket - b.ticket)
      .map(({ worker }) => worker);
    if (order[0] !== undefined) order[0].backups++;
    const turn = Math.floor(order.indexOf(own) / perTurn);
    if (turn >= 0 && now >= from + (2 ** turn - 1) * overdue) due.push(batch);
  }
  return due;
}
