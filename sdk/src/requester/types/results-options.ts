import type { WaitOptions } from "../track/waiting.ts";
import type { CheckOptions } from "../verify/options.ts";
import type { LongRun, LongRunState } from "./long-run.ts";

/** How to wait for results. */
export interface GatherOptions extends WaitOptions {
  /** How results are checked on this machine; with false they are only compared with the chain. */
  readonly check?: CheckOptions | false | undefined;
  /**
   * Leaves a container task's output of more than 10 MiB in storage: the result has `stored`, and an empty `output`. Otherwise up
   * to 256 MiB are read into `output`, and a task with more counts as failed.
   */
  readonly stream?: boolean | undefined;
}

/** Which results. */
export interface ResultsOptions extends GatherOptions {
  /**
   * Only results of settled batches (true, if left out). With false, results come as soon as they are revealed, before
   * their spot checks unless `check.wait` is set. A task comes again if it is corrected, or if another result is accepted in the end.
   * A long task that was run here before the job was
   * posted comes at once, unless `check` is false.
   */
  readonly final?: boolean | undefined;
  /**
   * With false, results are checked by their hashes where the storage allows it, and `output` may be empty unless the result
   * is `corrected` or comes from a repost.
   */
  readonly outputs?: boolean | undefined;
  /** With `final: false`, ends once no task is waiting or running, instead of after the challenge windows. */
  readonly untilRevealed?: boolean | undefined;
  /** Whether this process posts the segments of long tasks where no relay does. True if the signer is the job's requester. */
  readonly drive?: boolean | undefined;
  /** Called when the segments of long tasks have moved on. */
  readonly onSegments?: ((state: LongRunState, run: LongRun) => void) | undefined;
}
