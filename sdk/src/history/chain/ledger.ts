import { type BatchRules, isBatchEvent, reduceBatch, untouched } from "../../protocol/batch.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type JobId, NOBODY, ZERO_HASH } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { AssignmentState, BatchState } from "../../protocol/state.ts";
import { firstTotals, type JobTotals, reduceTotals } from "../../protocol/totals.ts";
import { attemptId, batchId } from "../ids.ts";
import type { LoggedEvent } from "./log.ts";

/** A job whose posting is in the log. */
export interface LoggedJob extends JobTotals {
  readonly id: JobId;
  readonly spec: JobSpec;
  readonly batchCount: bigint;
  readonly block: number;
  readonly postedAt: number;
  /** Those that somebody has touched. */
  readonly batches: ReadonlyMap<bigint, BatchState>;
}

/** An attempt whose claim is in the log. Times in unix seconds. */
export interface LoggedAttempt extends AssignmentState {
  readonly id: string;
  readonly jobId: JobId;
  readonly batch: bigint;
  readonly claimedAt: number;
  readonly revealedAt: number | undefined;
  /** When its status changed last. */
  readonly changedAt: number;
}

/** A batch that got its result. One of a job in a pool has no `stepPrice`, which would not be a market price. */
export interface LoggedResult extends Pick<BatchState, "stepPrice" | "totalSteps"> {
  readonly id: string;
  readonly time: number;
}

/** What the market's events come to, by the rules of the protocol. */
export interface Ledger {
  readonly jobs: ReadonlyMap<string, LoggedJob>;
  readonly attempts: ReadonlyMap<string, LoggedAttempt>;
  readonly settled: readonly LoggedResult[];
}

/** For a job that was posted before the log begins: what becomes of attempts is the same by any rules. */
const UNKNOWN: BatchRules = {
  taskCount: 2n ** 64n,
  batchSize: 1,
  resolver: NOBODY,
  replicas: 1,
  maxReplicas: 1,
  extension: ZERO_HASH,
};

export function ledgerOf(events: readonly LoggedEvent[]): Ledger {
  const jobs = new Map<string, LoggedJob>();
  const attempts = new Map<string, LoggedAttempt>();
  const settled: LoggedResult[] = [];
  const touched = new Map<string, Map<bigint, BatchState>>();
  for (const event of events) {
    if (event.contract !== "market" || !("jobId" in event)) continue;
    const { jobId, time } = event;
    const batches = touched.get(jobId) ?? new Map<bigint, BatchState>();
    touched.set(jobId, batches);
    const job = jobs.get(jobId);
    if (job !== undefined) jobs.set(jobId, reduceTotals(job, event));
    if (event.name === "JobPosted") {
      const { spec, log } = event;
      const posted = { id: jobId, spec, batchCount: batchCount(spec), block: log.blockNumber, postedAt: time };
      jobs.set(jobId, { ...posted, ...firstTotals(spec), batches });
    }
    const told: MarketEvent = event;
    if (!isBatchEvent(told)) continue;
    const rules = job?.spec ?? UNKNOWN;
    const { batch } = told;
    const before = batches.get(batch) ?? untouched(rules, batch);
    const state = reduceBatch(rules, before, told);
    batches.set(batch, state);
    for (const [at, one] of state.assignments.entries()) {
      if (one === before.assignments[at]) continue;
      const id = attemptId({ jobId, batch, ...one });
      const was = attempts.get(id);
      const revealedAt = was?.revealedAt ?? (one.status === "revealed" ? time : undefined);
      const changedAt = was?.status === one.status ? was.changedAt : time;
      attempts.set(id, { ...one, id, jobId, batch, claimedAt: was?.claimedAt ?? time, revealedAt, changedAt });
    }
    if (told.name === "BatchSettled") {
      const stepPrice = job !== undefined && decodeExtension(job.spec).pool !== 0 ? undefined : state.stepPrice;
      settled.push({ id: batchId(jobId, batch), time, stepPrice, totalSteps: state.totalSteps });
    }
  }
  return { jobs, attempts, settled };
}
