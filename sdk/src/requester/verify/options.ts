import type { DisputeSource, RunResult } from "../../dispute/source.ts";
import type { Address, JobId, ResultRoot } from "../../protocol/primitives.ts";
import type { TriedTask } from "../local/measure.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { Accused } from "./challenge.ts";
import type { CheckDepth } from "./tally.ts";

/**
 * How results are checked. Apart from `buy` and challenges, checking WebAssembly spends nothing. Container results are checked by
 * other members, which the job's requester pays out of its budget.
 */
export interface CheckOptions {
  /**
   * Part of the job's tasks, 0 to 1, that is computed again; 0.02, and no more tasks than a worker's checks
   * for the confidence. One task of each of the first eight workers comes on top, unless it is 0.
   * All results of a worker that has lied are computed again, whatever this says. If a public fleet's coordinator names one node
   * for its wrong results, that holds for the node's results, and its others get a second sample.
   */
  readonly share?: number | undefined;
  /**
   * The probability, from 0.5 to 0.999999, of catching a worker that is wrong in a tenth of its results. For 0.99, each worker
   * must pass 44 checks in addition to the `share`: audits, recomputations on this machine, or bought ones. If 0.99 or
   * more is given, this machine computes them all. Default: what the job
   * was posted with, or 0.99; none if `share` is 0, or in a trusted lab. Container jobs, private jobs and long tasks refuse it.
   */
  readonly confidence?: number | undefined;
  /**
   * Containers: the relative difference up to which two numbers count as equal; 0 compares bytes. By default what the job was
   * checked with before, or 0.0001.
   */
  readonly tolerance?: number | undefined;
  /**
   * Containers: files in /out that the built-in comparison leaves out, and that are therefore unchecked, such as
   * `"*.log,times.txt"`. By default what the job was checked with before.
   */
  readonly compareIgnore?: string | undefined;
  /** Containers: whether two successful runs of a task agree, in place of the built-in comparison. */
  readonly compare?: ((a: TaskResult, b: TaskResult, task: number) => boolean | Promise<boolean>) | undefined;
  /** Containers: seconds for which a check waits for a member to claim it; 300. Tasks that are redone wait 12 times as long. */
  readonly patience?: number | undefined;
  /** Containers: with false, checks that were posted before are read, and no new one is posted. */
  readonly post?: boolean | undefined;
  /** Containers: cap in wei for one unit of gas when checks are posted. */
  readonly maxFeePerGas?: bigint | undefined;
  /** Called when a job that checks or redoes tasks is posted. */
  readonly onPosted?: ((posted: PostedCheck) => void) | undefined;
  /** Called when the checks of a job that rests on trust in a pool have ended. */
  readonly onVerdict?: ((verdict: PoolVerdict) => void) | undefined;
  /** Tasks that were run here before; if left out, those that were measured when this `Job` was posted. */
  readonly tried?: readonly TriedTask[] | undefined;
  /** Trial runs that had not ended when the job was posted, by task. They never reject. */
  readonly running?: ReadonlyMap<number, Promise<TriedTask | undefined>> | undefined;
  /**
   * With `final: false`, holds a batch back until its drawn checks and the earlier ones of its worker have passed. For readers
   * that cannot take a result back. Final results always wait. In a trusted lab, the results of its machines wait
   * only if `share` is given.
   */
  readonly wait?: boolean | undefined;
  /**
   * With `final: false`, computes the last batches of an optimistic job here when they are overdue, and hands them out as
   * `recomputed`. If it is left out, only the batches of offline workers are, and only for a requester whose reading also challenges.
   *
   * In a container job or a private one, it has other workers run the tasks of an offline worker, within the job's budget. There it
   * is true if left out, unless `post` is false.
   */
  readonly backup?: boolean | undefined;
  /** @internal Whether all results of a coordinator are computed again after a wrong one, as they are with a confidence that was asked for. */
  readonly redoesWorkers?: boolean | undefined;
  /** @internal Whether this machine computes all checks, so that neither audits nor bought checks count. */
  readonly isLocal?: boolean | undefined;
  /** @internal Whether the job's auditors are not drawn by lot. */
  readonly lacksLottery?: boolean | undefined;
  /** Called with a batch that is handed out from a backup. */
  readonly onBackup?: ((batch: number) => void) | undefined;
  /** Such batches of an earlier look at the job. They are computed again if the job ends without a result for them. */
  readonly backedUp?: readonly number[] | undefined;
  /** The root with which an earlier reading delivered a task. If the chain lacks that root, the batch is computed here. */
  readonly earlierRoot?: ((jobId: JobId, task: number) => string | undefined) | undefined;
  /** Has other workers compute the checks that local threads cannot keep up with. Not used with a `share` of 1. */
  readonly buy?: BuyChecks | undefined;
  /** Owners of workers that are known to have lied, from an earlier look at the job for example. */
  readonly liars?: readonly Address[] | undefined;
  /** Runs the tasks one at a time, in place of the client's runtime. */
  readonly run?: DisputeSource["run"] | undefined;
  /**
   * Called for each wrong batch as soon as one wrong task is found in it. `job.challenge` takes the results as they are; only
   * with `final: false` they come in time for that. With this callback, `results` and `gather` do not challenge.
   */
  readonly onWrong?: ((results: readonly WrongResult[]) => void) | undefined;
  /** Called with tasks that were handed out before, and have since been computed here with the same result. */
  readonly onConfirmed?: ((tasks: readonly number[]) => void) | undefined;
  /** Called before a task is computed again, which may hold this thread for seconds. */
  readonly onRecompute?: ((task: number) => void) | undefined;
  /** @internal Called with how well the job is checked that runs some of the tasks again. */
  readonly onRepostChecked?: ((jobId: JobId, depth: CheckDepth) => void) | undefined;
  readonly onProgress?: ((progress: CheckProgress) => void) | undefined;
}

/** A job that has other members of a pool run tasks again. */
export interface PostedCheck {
  readonly jobId: JobId;
  /** `check`: a sample. `tiebreak`: a task whose results differ. `redo`: the tasks of a member that was named, or of an offline worker. */
  readonly purpose: "check" | "tiebreak" | "redo";
  readonly tasks: number;
  /** One sentence for the user. */
  readonly message: string;
}

/** What the spot checks of a job that rests on trust in a pool have found. */
export interface PoolVerdict {
  /**
   * - `passed`: every member that contributed was checked, and agreed.
   * - `corrected`: the `liars` were outvoted, and their tasks redone.
   * - `unchecked`: checks are off, or no other member can run the job.
   * - `unreproducible`: outputs differ from run to run, so checks say nothing.
   * - `disputed`: the `suspects` disagree, and no further run could decide it.
   * - `incomplete`: some checks or tasks to redo found no member or no budget, or a member finished no task in time.
   */
  readonly outcome: "passed" | "corrected" | "unchecked" | "unreproducible" | "disputed" | "incomplete";
  /** Set in a trusted lab, unless a share was named. There, `passed` needs only one agreeing check, and `unchecked` is usual. */
  readonly isTrusted?: true;
  /** Owners whose results were discarded. */
  readonly liars: readonly Address[];
  readonly suspects: readonly Address[];
  /** Set if runs agreed only within the tolerance: the two numbers that were furthest apart. */
  readonly largestDifference?:
    | {
        readonly task: number;
        /** Its path in /out; left out for standard output. */
        readonly file?: string;
        readonly values: readonly [number, number];
        /** Relative to the larger value or, near zero, to the values around it. */
        readonly relative: number;
      }
    | undefined;
  /** For the user: what was found, and what to do. */
  readonly message: string;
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
  /** The pseudonym of a public fleet's node, if only its results are computed again so far, and not all of the owner's. */
  readonly node?: string;
  /** Whether it still waited for its window, in a job that is judged by proofs. */
  readonly isContestable: boolean;
  /** Set if all its results are right, but the billed steps are not their sum. `tasks` is empty then. */
  readonly isMisbilled?: true;
}

/** How far checking is. All counts are of tasks. */
export interface CheckProgress {
  /** They have a result that was handed out. */
  readonly results: number;
  /** A worker's result was compared with this machine's. A trial run or a backup counts only from then on. */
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
  /** Of long tasks: their segments so far, and those that a second owner has confirmed. */
  readonly segments?: { readonly total: number; readonly confirmed: number };
  /** How well the least checked worker is checked so far. Long tasks have none. */
  readonly depth?: CheckDepth | undefined;
  /** Sums over the tasks that were run and timed here. */
  readonly timed?: { readonly steps: bigint; readonly seconds: number };
  /** Whether every task has a result, and nothing is left to compute again. */
  readonly isComplete: boolean;
}
