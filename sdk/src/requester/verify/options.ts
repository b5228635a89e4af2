import type { DisputeSource } from "../../dispute/source.ts";
import type { Address, ResultRoot } from "../../protocol/primitives.ts";
import type { TriedTask } from "../plan/measure.ts";
import type { Accused } from "./challenge.ts";

/** How results are checked while they arrive. Checking signs nothing and spends nothing. */
export interface CheckOptions {
  /**
   * Part of the job's tasks, 0 to 1, that is computed again; 0.02. One task of each of the first eight workers comes on top, unless it is 0.
   * All results of a worker that has lied are computed again, whatever this says.
   */
  readonly share?: number | undefined;
  /** Tasks that were run here before; if left out, those that were measured when this `Job` was posted. */
  readonly tried?: readonly TriedTask[] | undefined;
  /** Owners of workers that are known to have lied, from an earlier look at the job for example. */
  readonly liars?: readonly Address[] | undefined;
  /** Runs the tasks, where somebody has better means than this thread: a browser its worker. */
  readonly run?: DisputeSource["run"] | undefined;
  /**
   * Called with the wrong results of those who lied, once all that they have brought so far is computed again, or a quarter of
   * the window is gone. `job.challenge` takes them as they are; only with `final: false` they come in time for that.
   */
  readonly onWrong?: ((results: readonly WrongResult[]) => void) | undefined;
  /** Called before a task is computed again, which may hold this thread for seconds. */
  readonly onRecompute?: ((task: number) => void) | undefined;
  readonly onProgress?: ((progress: CheckProgress) => void) | undefined;
}

/** What one worker has revealed for one batch, and is not what this machine computes. */
export interface WrongResult extends Accused {
  readonly owner: Address;
  readonly root: ResultRoot;
  /** Numbers in the job of the tasks that are wrong. */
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
  /** They came while what was drawn could not be computed here. */
  readonly unchecked: number;
  /** Why not; undefined once it can be again. */
  readonly trouble: unknown;
  /** Whether every task has a result, and nothing is left to compute again. */
  readonly isComplete: boolean;
}
