import { isDrawn, leastAuditRate } from "./audits.ts";
import { isBatchEvent, reduceBatch, untouched } from "./batch.ts";
import { isFilling } from "./filling.ts";
import type { Hex } from "./primitives.ts";
import { isAuditSlot, isProvable } from "./slots.ts";
import type { AssignmentState, BatchState, JobState } from "./state.ts";

export interface AuditCounts {
  /** Audits that the market has drawn. One that nobody took counts only if it is drawn whatever its worker's record. */
  readonly drawn: number;
  /** Those for which an auditor has revealed a result, or has committed to one and can still reveal it. */
  readonly answered: number;
}

const hasAnswered = ({ status, resultRoot }: AssignmentState): boolean =>
  status === "committed" || resultRoot !== undefined;

/** Counts the audits of some jobs. The chain records none that lapses, so their draws are repeated from the jobs' events. */
export function countAudits(jobs: readonly Pick<JobState, "jobId" | "spec" | "timeline">[]): AuditCounts {
  const counts = { drawn: 0, answered: 0 };
  for (const { jobId, spec, timeline } of jobs.filter((job) => isProvable(job.spec))) {
    const batches = new Map<bigint, BatchState>();
    /** By batch: the hash of the block of its last commitment. */
    const seeds = new Map<bigint, Hex>();
    const hasLapsed = (batch: BatchState): boolean => {
      const seed = seeds.get(batch.batch);
      if (seed === undefined || !isFilling(batch) || batch.slots > spec.replicas) return false;
      return batch.committed < batch.slots || isDrawn(seed, jobId, batch.batch, leastAuditRate(spec, batch));
    };
    for (const event of timeline.filter(isBatchEvent)) {
      const batch = batches.get(event.batch) ?? untouched(spec, event.batch);
      if (event.name === "ResultCommitted") seeds.set(event.batch, event.log.blockHash);
      if (event.name === "AuditOpened" || (event.name === "ResultRevealed" && hasLapsed(batch))) counts.drawn++;
      batches.set(event.batch, reduceBatch(spec, batch, event));
    }
    for (const { assignments } of batches.values())
      counts.answered += assignments.filter((one) => isAuditSlot(spec, one.slot) && hasAnswered(one)).length;
  }
  return counts;
}
