// A scheduler's job in the terms of the market, which the members of `Job` use. Each task is a batch, and nothing is escrowed.
import type { Client } from "../../client/client.ts";
import { PRIVATE_PROGRAM_PREFIX } from "../../private/spec.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Hex, type JobId, NOBODY, type ResultRoot, ZERO_HASH } from "../../protocol/primitives.ts";
import { weiOfThreadMicros } from "../../protocol/thread-hours.ts";
import type { JobReceipt } from "../../requester/settle/receipt.ts";
import type { StreamResult } from "../../requester/streams/types.ts";
import type { Explanation } from "../../requester/track/explain.ts";
import type { TaskResult } from "../../requester/track/outputs.ts";
import type { Progress } from "../../requester/track/progress.ts";
import { countScheduledTasks, hasEnded, type JobSummary } from "../../scheduler/job-list.ts";
import { WITHDRAWN } from "../../scheduler/messages.ts";
import { describeObstacle } from "../../scheduler/obstacles.ts";
import type { TaskReport } from "../../scheduler/task-list.ts";
import type { TxReceipt } from "../../transactions/record.ts";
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

export function explanationOf(job: JobSummary, task: number, report: TaskReport): Explanation {
  const result = "result" in report && report.result.code !== WITHDRAWN ? report.result : undefined;
  const machines = "machines" in report ? report.machines : result ? [result.machine] : [];
  const paid = weiOfThreadMicros(result?.micros ?? 0);
  const [stage, waitsFor] = stageOf(job, report);
  const status = stage === "settled" || stage === "refunded" ? stage : "open";
  const untold = { stepPrice: undefined, resultRoot: undefined, totalSteps: undefined, assignments: [] };
  const place = { batch: BigInt(task), firstTask: BigInt(task), count: 1, round: 0, slots: 1, committed: 0 };
  return { task, batch: { ...place, ...untold, status, paid }, stage, waitsFor, timeline: [], paid, machines };
}

function stageOf(job: JobSummary, report: TaskReport): [stage: Explanation["stage"], waitsFor: string] {
  if ("result" in report) {
    if (report.result.code === WITHDRAWN) return ["refunded", "Nothing: its program has withdrawn it."];
    return ["settled", `Nothing: ${report.result.machine} has computed it.`];
  }
  if (report.machines.length > 0) return ["claimed", `Its result from ${report.machines.join(" or ")}.`];
  if (job.isPaused) return ["waiting", "A larger budget."];
  if (job.status === "closing" || job.status === "cancelled") return ["refunded", "Nothing: the job was cancelled."];
  return ["waiting", job.obstacle ? `Its turn; ${describeObstacle(job.obstacle, job.detail)}.` : "A free thread."];
}

/** Stands for a change that needs no transaction. */
export const noTransaction = ({ address = NOBODY }: Client): TxReceipt => ({
  ...{ hash: ZERO_HASH, blockHash: ZERO_HASH, blockNumber: 0, logs: [], from: address, nonce: 0, replaced: 0 },
  ...{ blockTime: Math.floor(Date.now() / 1000), gasUsed: 0n, gasPrice: 0n, cost: 0n },
});
