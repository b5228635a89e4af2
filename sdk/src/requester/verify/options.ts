import type { DisputeSource, RunResult } from "../../dispute/source.ts";
import type { Address, ResultRoot } from "../../protocol/primitives.ts";
import type { TriedTask } from "../plan/measure.ts";
import type { Accused } from "./challenge.ts";

/** How results are checked while they arrive. Without `buy`, checking signs nothing and spends nothing. */
export interface CheckOptions {
  /**
   * Part of the job's tasks, 0 to 1, that is computed again; 0.02. One task of each of the first eight workers comes on top, unless it is 0.
   * All results of a worker that has lied are computed again, whatever this says.
   */
  readonly share?: number | undefined;
  /** Tasks that were run here before; if left out, those that were measured when this `Job` was posted. */
  readonly tried?: readonly TriedTask[] | undefined;
  /** Trial runs that had not ended when the job was posted, by task. They never reject. */
  readonly running?: ReadonlyMap<number, Promise<TriedTask | undefined>> | undefined;
  /**
   * With `final: false`, holds a batch back until its drawn checks and the earlier ones of its worker have passed. For readers
   * that cannot take a result back. Final results always wait.
   */
  readonly wait?: boolean | undefined;
  /**
   * With `final: false`, computes the last batches of an optimistic job here when they are overdue, and hands them out as
   * `recomputed`. False if left out.
   */
  readonly backup?: boolean | undefined;
  /** Called with a batch that is handed out from a local backup. */
  readonly onBackup?: ((batch: number) => void) | undefined;
  /** Such batches of an earlier look at the job. They are computed again if the job ends without a result for them. */
  readonly backedUp?: readonly number[] | undefined;
  /** Has other workers compute the checks that local threads cannot keep up with. Not used with a `share` of 1. */
  readonly buy?: BuyChecks | undefined;
  /** Owners of workers that are known to have lied, from an earlier look at the job for example. */
  readonly liars?: readonly Address[] | undefined;
  /** Runs the tasks one at a time, in place of the client's runtime. */
  readonly run?: DisputeSource["run"] | undefined;
  /**
   * Called for each wrong batch as soon as one wrong task is found in it. `job.challenge` takes the results as they are; only
   * with `final: false` they come in time for that.
   */
  readonly onWrong?: ((results: readonly WrongResult[]) => void) | undefined;
  /** Called with tasks that were handed out before, and have since been computed here with the same result. */
  readonly onConfirmed?: ((tasks: readonly number[]) => void) | undefined;
  /** Called before a task is computed again, which may hold this thread for seconds. */
  readonly onRecompute?: ((task: number) => void) | undefined;
  readonly onProgress?: ((progress: CheckProgress) => void) | undefined;
}

/**
 * Has tasks computed by workers, and gives their results as they come. Tasks without a result are computed locally.
 *
 * @param tasks Each with the steps that its worker claims.
 */
export type BuyChecks = (
  tasks: readonly { readonly task: number; readonly steps: bigint }[],
  signal: AbortSignal,
) => AsyncIterable<BoughtResult>;

/** What a worker that was paid for a check has computed. */
export interface BoughtResult extends RunResult {
  readonly task: number;
  /** Who revealed it. */
  readonly owners: readonly Address[];
  /** Called if this machine finds it wrong. */
  readonly onWrong?: (() => void) | undefined;
}

/** What one worker has revealed for one batch, and is not what this machine computes. */
export interface WrongResult extends Accused {
  readonly owner: Address;
  readonly root: ResultRoot;
  /** Numbers in the job of the tasks that are known to be wrong. Unless the batch is short, only the first that was found. */
  readonly tasks: readonly number[];
  /** Whether it still waited for its window, in a job that is judged by proofs. */
  readonly isContestable: boolean;
}

/** How far checking is. All counts are of tasks. */
export interface CheckProgress {
  /** They have a result that was handed out. */
  readonly results: number;
  /** They were computed here, before the job or since. */
  readonly recomputed: number;
  /** A worker's result was wrong, and this machine's was handed out. */
  readonly corrected: number;
  /** A worker of another owner has computed the same. */
  readonly bought?: number;
  /** They were handed out from a local backup, and no worker has revealed a result for them so far. */
  readonly backups?: number;
  /** They came while what was drawn could not be computed here. */
  readonly unchecked: number;
  /** Why not; undefined once it can be again. */
  readonly trouble: unknown;
  /** Sums over the tasks that were run and timed here. */
  readonly timed?: { readonly steps: bigint; readonly seconds: number };
  /** Whether every task has a result, and nothing is left to compute again. */
  readonly isComplete: boolean;
}
