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

type AuditedJob = Pick<JobState, "jobId" | "spec" | "timeline">;

/** The chain records no audit that lapses, so the draws are repeated from the job's events. */
function replayAudits({ jobId, spec, timeline }: AuditedJob): AuditCounts & { readonly lapsed: readonly bigint[] } {
  const batches = new Map<bigint, BatchState>();
  /** By batch: the hash of the block of its last commitment. */
  const seeds = new Map<bigint, Hex>();
  const hasLapsed = (batch: BatchState): boolean => {
    const seed = seeds.get(batch.batch);
    if (seed === undefined || !isFilling(batch) || batch.slots > spec.replicas) return false;
    return batch.committed < batch.slots || isDrawn(seed, jobId, batch.batch, leastAuditRate(spec, batch));
  };
  const lapsed: bigint[] = [];
  let opened = 0;
  for (const event of isProvable(spec) ? timeline.filter(isBatchEvent) : []) {
    const batch = batches.get(event.batch) ?? untouched(spec, event.batch);
    if (event.name === "ResultCommitted") seeds.set(event.batch, event.log.blockHash);
    if (event.name === "AuditOpened") opened++;
    if (event.name === "ResultRevealed" && hasLapsed(batch)) lapsed.push(event.batch);
    batches.set(event.batch, reduceBatch(spec, batch, event));
  }
  const assignments = [...batches.values()].flatMap((batch) => batch.assignments);
  const answered = assignments.filter((one) => isAuditSlot(spec, one.slot) && hasAnswered(one)).length;
  return { drawn: opened + lapsed.length, answered, lapsed };
}

export function countAudits(jobs: readonly AuditedJob[]): AuditCounts {
  const counts = { drawn: 0, answered: 0 };
  for (const { drawn, answered } of jobs.map(replayAudits)) {
    counts.drawn += drawn;
    counts.answered += answered;
  }
  return counts;
}

/** Those of some revealed batches that were drawn for an audit, although no auditor has committed to a result. */
export function lapsedAudits(job: AuditedJob, revealed: readonly BatchState[]): Set<bigint> {
  const numbers = new Set(revealed.map(({ batch }) => batch));
  const timeline = job.timeline.filter((event) => isBatchEvent(event) && numbers.has(event.batch));
  const abandoned = revealed.filter(({ assignments }) => {
    const audits = assignments.filter(({ slot }) => isAuditSlot(job.spec, slot));
    return audits.length > 0 && !audits.some(hasAnswered);
  });
  return new Set([...replayAudits({ ...job, timeline }).lapsed, ...abandoned.map(({ batch }) => batch)]);
}
