import { lastAttempt } from "./batch.ts";
import { MAX_TURN } from "./filling.ts";
import type { JobSpec } from "./market.ts";
import { backupDelayOf } from "./slots.ts";
import type { AssignmentState, BatchState } from "./state.ts";

/** When and how the claim of a batch's slot 0 can be taken over. */
export interface BackupAttempt {
  /** The claim that would be displaced. Its owner cannot be the backup. */
  readonly holder: AssignmentState;
  /** The turn that the backup commits to. */
  readonly turn: number;
  /** Unix seconds from which the market accepts the backup, until the holder's deadline; it may be in the future. */
  readonly from: number;
}

/**
 * The attempt with which another owner can take slot 0 of a batch over, by `claimAndCommit` or `claimFreeAndCommit`.
 * Undefined if the job has no backups, or the slot has no uncommitted claim with time left: see `nextAttempt` then.
 */
export function backupAttempt(
  spec: Pick<JobSpec, "extension" | "resolver" | "replicas" | "commitTimeout">,
  batch: Pick<BatchState, "assignments">,
  now: number,
): BackupAttempt | undefined {
  const delay = backupDelayOf(spec);
  const holder = lastAttempt(batch, 0);
  if (delay === 0 || holder?.status !== "claimed" || holder.turn === MAX_TURN) return undefined;
  const from = holder.deadline - spec.commitTimeout + delay;
  return Math.max(now, from) > holder.deadline ? undefined : { holder, turn: holder.turn + 1, from };
}
