import type { Config } from "../../config/schema.ts";
import { margin } from "../../strategy/timing.ts";
import type { PreparedJob } from "./preparer.ts";

/** Seconds until a coordinator notices that a node has lost power. */
const NOTICE_SECONDS = 10;

/** A claim that expires after a power cut has a penalty, so a PC that may be switched off claims only what it has computed. */
export function claimsBeforeComputing({ fleet, run, work }: Config): boolean {
  return work.claim === "auto" ? fleet.enabled || run.mode !== "auto" : work.claim === "before";
}

/**
 * Whether long audits and replicas are claimed first whatever `work.claim` says: a forger commits at once, and their slots close
 * soon after. A fleet claims only what its own limits allow.
 */
export const claimsSharedBatches = ({ fleet }: Config): boolean => !fleet.enabled;

/** Seconds of a core for a task; by the step limit while none has been timed. */
export function expectedSeconds({ job, timing, taskSeconds, stepsPerSecond }: PreparedJob): number {
  return timing === "unknown" ? Number(job.spec.limits.steps) / stepsPerSecond : taskSeconds;
}

/**
 * How many more batches a fleet can claim and still commit in time, if its largest node loses power just before its tasks end.
 *
 * @param inHand Seconds of a core for the unfinished tasks of all batches in hand.
 * @param fallbackCores The cores that remain then.
 */
export function batchesDespiteLoss(prepared: PreparedJob, inHand: number, fallbackCores: number): number {
  const { batchSize, commitTimeout, taskCount } = prepared.job.spec;
  const each = Math.max(1e-6, expectedSeconds(prepared));
  const rounds = Math.floor((commitTimeout - margin(commitTimeout) - NOTICE_SECONDS) / each) - 1;
  return Math.max(0, Math.floor((rounds * fallbackCores - inHand / each) / Math.min(batchSize, Number(taskCount))));
}
