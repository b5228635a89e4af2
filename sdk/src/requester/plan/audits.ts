/** Sizes a job's audits for its confidence, where its requester's machine would take long for the sample. See docs/design/requester.md. */
import type { Client } from "../../client/client.ts";
import { lab } from "../../extensions/requester.ts";
import { MILLION } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import { speedOfPrice } from "../../protocol/speeds.ts";
import type { Guarantee } from "../../runtimes/guarantee.ts";
import type { Measurement } from "../local/measure.ts";
import type { EstimateOptions } from "../options.ts";
import { checksFor, DEFAULT_CONFIDENCE, isQuickSample, type SampledJob, withDeviation } from "../verify/confidence.ts";

/** Audits are used up to this share of the batches, or if they repeat at most so many times the tasks that a sample would. */
const AFFORDABLE = { rate: 0.25, timesSample: 2 } as const;
/** Thread-seconds up to which a job is computed twice if its requester is away, however few tasks a sample would have. */
const SMALL_JOB_SECONDS = 600;

interface PlannedJob {
  readonly spec: JobSpec;
  readonly measured: Measurement | undefined;
  readonly guarantee: Pick<Guarantee, "kind">;
}

/** The confidence with which a job's readers will check it. Pools, long tasks and trusted labs have their own checks. */
export async function plannedConfidence(
  client: Client,
  { confidence }: Pick<EstimateOptions, "confidence">,
  { spec, measured, guarantee }: PlannedJob,
): Promise<number | undefined> {
  if (confidence !== undefined || guarantee.kind === "pool" || measured?.segments !== undefined) return confidence;
  return (await lab.isTrusted(client, spec)) ? undefined : DEFAULT_CONFIDENCE;
}

export interface AuditedJob extends SampledJob {
  /** Whether nobody follows the job, so that only audits can stop a forger's pay. */
  readonly isUnattended: boolean;
}

/** A task whose length is not known counts as slow. */
export function auditedJob(
  { confidence = DEFAULT_CONFIDENCE, checkedBy, callback = NOBODY }: EstimateOptions,
  { taskCount, measured }: { readonly taskCount: number; readonly measured: Measurement | undefined },
  stepPrice: bigint,
  owners: number,
): AuditedJob {
  const isKnown = measured !== undefined && !measured.cut;
  const taskSeconds = isKnown ? Number(measured.meanSteps) / speedOfPrice(stepPrice) : Number.POSITIVE_INFINITY;
  const isUnattended = checkedBy === "audits" || callback !== NOBODY;
  return { confidence, owners, tasks: taskCount, taskSeconds, isUnattended };
}

/** An owner's audits are drawn at random, so the plan adds a margin. */
const auditsFor = ({ confidence, owners }: AuditedJob): number => owners * withDeviation(checksFor(confidence));

/** An audit needs a second owner. */
export const wantsAudits = (job: AuditedJob): boolean => job.owners > 1 && (job.isUnattended || !isQuickSample(job));

/** The largest batch with which the audits stay a sixth of the job; undefined if the job is too small to save anything. */
export function auditedBatchSize(job: AuditedJob): bigint | undefined {
  const perAudit = job.tasks / auditsFor(job);
  return wantsAudits(job) && perAudit > 2 ? BigInt(Math.max(1, Math.floor(perAudit / 6))) : undefined;
}

/** Parts of a million of the batches that are audited for the confidence; 0 if a sample of single tasks is the better way. */
export function confidentAuditRate(job: AuditedJob, batchSize: number): number {
  if (!wantsAudits(job)) return 0;
  const { confidence, owners, tasks, taskSeconds, isUnattended } = job;
  const rate = Math.min(1, auditsFor(job) / Math.ceil(tasks / batchSize));
  const sampled = (owners * checksFor(confidence)) / tasks;
  const isSmall = isUnattended && tasks * taskSeconds <= SMALL_JOB_SECONDS;
  const isAffordable = isSmall || rate <= Math.max(AFFORDABLE.rate, AFFORDABLE.timesSample * sampled);
  return isAffordable ? Math.ceil(rate * Number(MILLION)) : 0;
}
