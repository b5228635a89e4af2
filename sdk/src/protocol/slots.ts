import { decodeExtension } from "./extension.ts";
import type { JobSpec } from "./market.ts";
import { NOBODY } from "./primitives.ts";

/** Whether somebody can be shown to be wrong about a job's results; otherwise workers vote. */
export function isProvable({ resolver }: Pick<JobSpec, "resolver">): boolean {
  return resolver !== NOBODY;
}

/** Steps of the longest task that a game can judge: of the 2^40 of a trace, a machine takes some beyond its limit. */
export const PROVABLE_STEPS = 2n ** 40n - 1025n;

/** Slots that a batch begins with: where workers vote, so many that two opinions bring a quorum, if the job allows it. */
export function firstSlots(spec: Pick<JobSpec, "resolver" | "replicas" | "maxReplicas" | "asksInTurn">): number {
  return isProvable(spec) || spec.asksInTurn ? spec.replicas : Math.min(spec.maxReplicas, 2 * spec.replicas - 1);
}

/** Commitments without which nothing may be revealed. */
export function quorum(spec: Pick<JobSpec, "resolver" | "replicas">): number {
  return isProvable(spec) ? 1 : spec.replicas;
}

/** Seconds after which a claim of slot 0 can be taken over; zero: never. Only optimistic jobs with one replica have backups. */
export function backupDelayOf(spec: Pick<JobSpec, "extension" | "resolver" | "replicas">): number {
  return isProvable(spec) && spec.replicas === 1 ? decodeExtension(spec).backupDelay : 0;
}

/** Whether a slot is one that only an audit opens. */
export function isAuditSlot(spec: Pick<JobSpec, "resolver" | "replicas">, slot: number): boolean {
  return isProvable(spec) && slot >= spec.replicas;
}
