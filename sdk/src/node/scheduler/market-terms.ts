// A scheduler's job in the terms of the market, which the members of `Job` use. Each task is a batch, and nothing is escrowed.
import type { Client } from "../../client/client.ts";
import { PRIVATE_PROGRAM_PREFIX } from "../../private/spec.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Hex, type JobId, NOBODY, type ResultRoot, ZERO_HASH } from "../../protocol/primitives.ts";
import { weiOfThreadMicros } from "../../protocol/thread-hours.ts";
import type { JobReceipt } from "../../requester/settle/receipt.ts";
import type { StreamResult } from "../../requester/streams/types.ts";
import type { TaskResult } from "../../requester/track/outputs.ts";
import type { Progress } from "../../requester/track/progress.ts";
import { countScheduledTasks, hasEnded, type JobSummary } from "../../scheduler/job-list.ts";
import type { Work } from "./task-terms.ts";

/** What only the market has, or only the process that has submitted the job knows, is zero. */
export function specOf({ address }: Client, job: JobSummary, work: Work | undefined): JobSpec {
  const programId = job.isPrivate ? PRIVATE_PROGRAM_PREFIX.padEnd(ZERO_HASH.length, "0") : work?.program.id;
  return {
    version: 2,
    requester: (job.isOwn && address) || NOBODY,
    salt: ZERO_HASH,
    programId: (programId as Hex | undefined) ?? ZERO_HASH,
    tasksRoot: ZERO_HASH,
    taskCount: BigInt(job.tasks),
    batchSize: 1,
    limits: { steps: 0n, pages: 0n, outputBytes: 0n },
    budget: work?.options.budget ?? 0n,
    taskFee: 0n,
    minStepPrice: 0n,
    maxStepPrice: 0n,
    rampSeconds: 0,
    replicas: 1,
    maxReplicas: 1,
    onNoQuorum: "refund",
    resolver: NOBODY,
    bond: 0n,
    auditRate: 0,
    commitTimeout: 0,
    challengeWindow: 0,
    postingDeadline: 0,
    terms: 0,
    manifestDigest: ZERO_HASH,
    callback: NOBODY,
    project: ZERO_HASH,
    extension: ZERO_HASH,
  };
}

export function progressOf(job: JobSummary): Progress {
  const { total, done, running, waiting } = countScheduledTasks(job);
  const spent = weiOfThreadMicros(job.micros);
  return {
    tasks: total,
    waiting,
    claimed: running,
    committed: 0,
    revealed: 0,
    settled: done,
    refunded: total - done - running - waiting,
    funded: spent,
    spent,
    closed: hasEnded(job) || job.status === "closing",
    done: hasEnded(job),
    block: 0,
  };
}

export function receiptOf({ chainId, deployment }: Client, spec: JobSpec, job: JobSummary): JobReceipt {
  const spent = weiOfThreadMicros(job.micros);
  const amounts = { funded: spent, spent, refunded: 0n };
  const place = { chainId, market: deployment.market, jobId: job.name as JobId };
  return { kind: "conun/receipt", version: 1, ...place, spec, batches: [], ...amounts, posted: "0x" };
}

export function taskResultOf<Result extends StreamResult>(result: Result): Result & TaskResult {
  return { ...result, batch: BigInt(result.index), root: ZERO_HASH as ResultRoot, final: true };
}
