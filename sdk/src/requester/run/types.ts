import type { Client } from "../../client/client.ts";
import type { AuditCounts } from "../../protocol/audit-counts.ts";
import type { Address, JobId } from "../../protocol/primitives.ts";
import type { Guarantee } from "../../runtimes/guarantee.ts";
import type { Job } from "../job.ts";
import type { ChallengeNews, ChallengePolicy } from "../loop/challenge-types.ts";
import type { EstimateOptions, MapOptions, Repost } from "../options.ts";
import type { Estimate } from "../plan/estimate.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import type { LoadedProgram, Program } from "../plan/program.ts";
import type { ClaimedReward } from "../settle/claims.ts";
import type { PreparedJob } from "../submit/prepare.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { Progress } from "../track/progress.ts";
import type { WaitTimeouts } from "../track/waiting.ts";
import type { Forgeries, Settled } from "../types/bill.ts";
import type { LongRunState } from "../types/long-run.ts";
import type { Assurance } from "../verify/assurance.ts";
import type { CheckOptions, CheckProgress, PoolVerdict, PostedCheck, WrongResult } from "../verify/options.ts";

export type { ChallengeCost, ChallengePolicy } from "../loop/challenge-types.ts";
export type { Forgeries } from "../types/bill.ts";

/** What a run needs of a `Conun`. */
export interface RunConnection {
  readonly client: Client;
  attach(jobId: JobId, options: { fromBlock?: number | undefined; signal?: AbortSignal | undefined }): Promise<Job>;
  load(program: Program, signal?: AbortSignal): Promise<LoadedProgram>;
  estimate(program: LoadedProgram, inputs: TaskInputs, options: EstimateOptions): Promise<Estimate>;
  prepare(program: LoadedProgram, inputs: TaskInputs, options: MapOptions): Promise<PreparedJob>;
  submit(job: PreparedJob, options: Pick<MapOptions, "prepaid" | "maxFeePerGas">): Promise<Job>;
  withReposts(job: Job, options: MapOptions): Promise<Job>;
}

/** What a run may do, and when it ends. */
export interface RunPolicy {
  /**
   * `checked` ends the run once every task has a checked result and all challenges are over. `revealed` only downloads the
   * results: nothing is checked, challenged or settled. Default: `final`.
   */
  readonly until?: "revealed" | "checked" | "final" | undefined;
  /** Whether to close and settle the signer's own job, and to claim rewards. Default: true with a signer. */
  readonly settle?: boolean | undefined;
  /** With `false`, the job stays open until the chain has accepted a worker's result for every batch. Default: true. */
  readonly leave?: boolean | undefined;
  /** Local backups are on by default for a job that this run closes. */
  readonly check?:
    | Omit<
        CheckOptions,
        "onRepostChecked" | "onWrong" | "onProgress" | "onBackup" | "backedUp" | "onPosted" | "onVerdict"
      >
    | undefined;
  /** With `false`, outputs are not downloaded, as in `Job.results`. */
  readonly outputs?: boolean | undefined;
  /** Leaves large outputs in storage, as in `Job.results`. */
  readonly stream?: boolean | undefined;
  readonly challenge?: ChallengePolicy | false | undefined;
  /** Options for reposting tasks that run out of steps, as `withReposts` takes them. Without it, the job runs as given. */
  readonly repost?: MapOptions | undefined;
  /** Posts one more retry after the checked results are in. `repost` then applies to that retry only. */
  readonly retry?: RetryPolicy | undefined;
  readonly timeouts?: WaitTimeouts | undefined;
}

export interface RetryPolicy {
  /** Whether to retry tasks that ended with a trap or a non-zero exit code, beside those without a result. */
  readonly failed?: boolean | undefined;
  /** @internal Whether to retry, of those, the tasks that ran out of steps or time. */
  readonly cutOff?: boolean | undefined;
  /** Posts a job with these tasks, in this order, or declines with undefined. Not called if no task needs a retry. */
  readonly post: (tasks: readonly number[]) => Promise<Job | undefined>;
}

/** A job that runs some tasks of another job again. */
export interface Retry {
  readonly jobId: JobId;
  /** For each of its tasks, the index in the original job. */
  readonly tasks: readonly number[];
}

/** What a later run of the same job needs to know. Plain JSON. */
export interface RunRecord {
  /** Owners of workers that returned wrong results: a later run samples other tasks, and might not catch them again. */
  readonly dishonest?: readonly Address[] | undefined;
  /** Batches that were computed locally because their workers were overdue. The chain may never get a result for them. */
  readonly backups?: readonly number[] | undefined;
  /** Oldest first. A task's result comes from the last retry that contains it. */
  readonly retries?: readonly Retry[] | undefined;
}

export interface RunStore {
  read(jobId: JobId): Promise<RunRecord>;
  update(jobId: JobId, change: (record: RunRecord) => RunRecord): Promise<void>;
}

/** What happens in a run, without the job that it happens to. */
export type RunNews =
  | { readonly type: "progress"; readonly progress: Progress }
  /** The tasks run in segments. `progress` is then about the first segments only. */
  | { readonly type: "segments"; readonly state: LongRunState; readonly isRelayed: boolean }
  /** In a pool or a closed network: why no task of the job, or of its check, runs. Undefined once one does. */
  | { readonly type: "queued"; readonly reason: string | undefined }
  /** No machine has claimed a batch for a while and none is about to, or a worker that holds one is offline. */
  | { readonly type: "waiting"; readonly reason: string }
  /** Other members were asked to check, redo or back up tasks. */
  | { readonly type: "checking"; readonly posted: PostedCheck }
  /** The checks of a job that rests on trust in a pool have ended. */
  | { readonly type: "verdict"; readonly verdict: PoolVerdict }
  | { readonly type: "checks"; readonly checks: CheckProgress }
  /** A task comes again when its result changes. The run waits for the listener. */
  | { readonly type: "result"; readonly result: TaskResult }
  /** Every task has a checked result. The run waits for the listener. */
  | { readonly type: "complete" }
  /** Another worker's result has replaced the one that was delivered. */
  | { readonly type: "replaced"; readonly batch: bigint }
  | { readonly type: "wrong"; readonly results: readonly WrongResult[] }
  | ChallengeNews
  /** The job stays open for a while, so that other workers can take the refuted batches. */
  | { readonly type: "reopened" }
  | { readonly type: "repost"; readonly repost: Repost }
  /** A retry was posted and is in the store. The run waits for the listener. */
  | { readonly type: "retry"; readonly tasks: readonly number[] }
  | { readonly type: "reward"; readonly reward: ClaimedReward }
  /** The results become final without this machine. */
  | {
      readonly type: "released";
      /** Unix seconds at which the last challenge window ends. */
      readonly windowEnd: number;
      /** Who has the unspent budget refunded; undefined if this run does not settle the job. */
      readonly refund: "workers" | "requester" | undefined;
      readonly checks: CheckProgress;
      readonly failed: number;
    }
  /** A failure that does not end the run. */
  | {
      readonly type: "trouble";
      readonly doing: "checking" | "buying" | "challenging" | "closing";
      readonly error: unknown;
    };

/** `job` is the job itself, or the retry that is running. */
export type RunEvent = RunNews & { readonly job: Job };

export interface RunOptions {
  readonly policy?: RunPolicy | undefined;
  readonly store?: RunStore | undefined;
  /** Stops the run; the job continues. */
  readonly signal?: AbortSignal | undefined;
  readonly onEvent?: ((event: RunEvent) => unknown) | undefined;
  /** Called whenever the chain has answered a poll. */
  readonly onAnswer?: (() => void) | undefined;
}

/** Lines of one kind that successful container tasks have logged, and that suggest wrong results. */
export interface LoggedWarning {
  /** Such as `missingCommand` or `permissionDenied`. */
  readonly kind: string;
  /** How many tasks logged one. */
  readonly tasks: number;
  /** One of those tasks, and its line without control characters. */
  readonly task: number;
  readonly line: string;
  /** As in "3 successful tasks logged a missing command". */
  readonly message: string;
}

export interface RunSummary {
  readonly guarantee: Guarantee;
  /** One for the job and each of its reposts and retries, if it rests on trust in a pool. */
  readonly verdicts: readonly PoolVerdict[];
  /** Tasks that have a result, and those of them that ended with a trap or a non-zero exit code. */
  readonly results: number;
  readonly failed: number;
  /** Only if successful container tasks have logged a missing command, a denied permission or the like. */
  readonly logged?: readonly LoggedWarning[];
  /** The newest retry, or else the job itself. Its `unsolved` explains missing results. */
  readonly lastJob: Job;
  /** Workers that revealed a result. */
  readonly workers: number;
  /** Time that one local thread would need for all results; undefined if no task was timed here. */
  readonly localSeconds: number | undefined;
  /** Counts of tasks, and the owners of dishonest workers. */
  readonly checked: Pick<CheckProgress, "recomputed" | "corrected" | "unchecked" | "segments"> & {
    readonly liars: readonly Address[];
  };
  /** What the checks rule out. */
  readonly assurance: Assurance;
  /** The market's audits of the job, its reposts, its retries and its later segments. */
  readonly audits: AuditCounts;
  /** Tasks that a paid worker of another owner has checked. */
  readonly bought: number;
  readonly forgeries: Forgeries;
  /** Wei of CON spent so far, plus the price and fee of revealed results that are not paid yet. */
  readonly cost: bigint;
  /** Undefined unless the run settled the job. */
  readonly settled: Settled | undefined;
  /** Tasks that were computed locally or by a backup job while workers still hold them. Their part of the budget stays reserved. */
  readonly unfinished: number;
  /** Unix seconds at which the last challenge window ends; undefined if the results are final. */
  readonly windowEnd: number | undefined;
}
