import type { ResultLeaf } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import type { WriteOptions, Written } from "../../client/write.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { Address, Hex, JobId, ResultRoot } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import type { JobManifest } from "../../storage/codec/manifest.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { Recheck, RecheckOptions } from "../verify/recheck.ts";
import type { Verification, VerifyOptions } from "../verify/verify.ts";

/** A job of a run, as far as the run needs it. `Conun.attach` gives the whole `Job`. */
export interface SegmentJob {
  readonly id: JobId;
  readonly spec: JobSpec;
  readonly hint: string;
  readonly client: Client;
  state(options?: AbortOptions): Promise<JobState>;
  manifest(options?: AbortOptions): Promise<JobManifest>;
  resultsOf(batch: bigint, options?: AbortOptions): Promise<readonly TaskResult[] | undefined>;
  recheck(task: number, options?: RecheckOptions): Promise<Recheck | undefined>;
  verify(options?: VerifyOptions): Promise<Verification>;
  settle(options?: AbortOptions): Promise<unknown>;
  leave(options?: AbortOptions & { readonly closeOnly?: boolean }): Promise<void>;
}

export interface LongRunOptions {
  /**
   * A secret of 32 bytes from which the run key is derived. Only needed for a signer that is a contract, or that signs the same
   * message differently each time. Keep it: without it the run's money cannot be taken back.
   */
  readonly key?: Hex | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface StartLongRunOptions extends LongRunOptions {
  /** Wei of CON for the segments after the first. What is not spent comes back. */
  readonly budget: bigint;
  /** Wei of the native token for their transactions. By default, enough for the segments that the budget pays, up to 4,000 with their confirmations. */
  readonly gas?: bigint | undefined;
  /** Segments of one task that may await finality at a time, 1 to 65,535. Those after a refuted one are still paid. Default: 32. */
  readonly maxUnconfirmed?: number | undefined;
  /** As in `CheckpointOptions`. Only the call that starts the run decides this. */
  readonly sample?: boolean | undefined;
  /** As in `CheckpointOptions`. False is refused for a run that was started without it. */
  readonly relay?: boolean | undefined;
}

/** The write options apply to the transfer of CON. */
export type TopUpOptions = WriteOptions & Pick<StartLongRunOptions, "gas">;

export interface DriveOptions {
  /** Stops waiting. The run continues if a relay has it. */
  readonly signal?: AbortSignal | undefined;
  /** Called with a failure after which the step is tried again. */
  readonly onTrouble?: ((error: unknown) => void) | undefined;
}

export interface FollowOptions extends DriveOptions {
  /** `revealed`: until every task has ended. `final`, the default: until all results are final. With `drive`, it then waits a while for the CON to come back. */
  readonly until?: "revealed" | "final" | undefined;
  /** Hands the run to the relay, or else drives it in this process, and closes the first job. Needs the requester's signer. */
  readonly drive?: boolean | undefined;
}

/** One task of one job, as a part of a long task. */
export interface Segment {
  readonly job: SegmentJob;
  /** Index of the task in that job. */
  readonly index: number;
  /** Undefined until a worker has revealed one. */
  readonly result?: { readonly root: ResultRoot; readonly leaf: ResultLeaf; readonly final: boolean } | undefined;
  /**
   * What stands behind the result. `confirmed`: a randomly drawn second owner has revealed the same. `disputed`: another owner
   * has revealed a different one and no third has decided, or it comes only from owners that the run distrusts.
   */
  readonly evidence?: "confirmed" | "unconfirmed" | "disputed";
  /** Different results for the same input that have not been refuted. */
  readonly rivals?: readonly Segment[];
}

/** A task of the first job, with the verified chain of segments that continue it. */
export interface LongTask {
  readonly index: number;
  /** `suspended`: its next segment is not posted yet. `unsolved`: it will get no result. It is `running` until its confirmations are over. */
  readonly status: "running" | "suspended" | "ended" | "unsolved";
  /** Whether it has ended, and all its segments are final. */
  readonly final: boolean;
  readonly steps: bigint;
  readonly segments: readonly Segment[];
  /** Why the outputs that were revealed for its last segment cannot be read. */
  readonly problem?: string | undefined;
}

/** What a paused run lacks. */
export interface Pause {
  readonly reason: "budget" | "gas";
  /** Wei of CON, or of the native token, that are missing for the next segment of one task. */
  readonly needed: bigint;
  /** Unix seconds until which the checkpoints are kept. The relay then returns what is left. */
  readonly keptUntil: number;
}

export interface LongRunState {
  /** `finished`: every task is final or unsolved. */
  readonly status: "running" | "paused" | "cancelled" | "finished";
  readonly paused?: Pause | undefined;
  /** What a running run lacks for its next segment. It waits for its open jobs, which may return enough. */
  readonly shortage?: Omit<Pause, "keptUntil"> | undefined;
  readonly tasks: readonly LongTask[];
  /** Revealed segments and their steps, without those that follow a refuted one. */
  readonly segments: number;
  readonly steps: bigint;
  /** Those of the segments that a second owner has confirmed. */
  readonly confirmed?: number;
  /** Owners that were refuted or outvoted in this run, or claimed a job that excluded them. */
  readonly distrusted?: readonly Address[];
  /** Wei of CON that were paid, by the first job too. */
  readonly spent: bigint;
  /** Wei of CON in the run's account and in its jobs, without the first job. */
  readonly left: bigint;
  /** The part of `left` that segments hold until they are final. */
  readonly reserved: bigint;
  /** Wei of the native token in the run's account. */
  readonly gas: bigint;
  /** All jobs in the order of their posting, from the first one. */
  readonly jobs: readonly SegmentJob[];
}

export interface CancelledLongRun {
  /** Wei of CON that went back from the run's account during the call. */
  readonly returned: bigint;
  /** Wei of CON that running segments still hold. The relay returns what they leave, and so does another `cancel`. */
  readonly reserved: bigint;
  /** With `now`: segments that workers have not handed back. */
  readonly unstopped?: number;
}

/** A job of a resumable program, and the jobs that continue its suspended tasks. */
export interface LongRun {
  /** The id of the first job. */
  readonly id: JobId;
  readonly job: SegmentJob;
  /** The account of the run key, which holds the budget and posts the later segments. */
  readonly account: Address;
  /** Whether a second owner is asked to confirm each segment. */
  readonly confirms?: boolean;
  /** What the last `handOver` returned. */
  readonly relayed: boolean;
  /**
   * Gives the run key to the storage service's relay. It can be repeated.
   *
   * @returns False if the service has no relay, refuses the run, or is not reached over a connection that protects the key.
   */
  handOver(options?: DriveOptions): Promise<boolean>;
  /** Posts and settles segments in this process until the run is paused, or over and refunded. A relay may do so too. */
  drive(options?: DriveOptions): Promise<LongRunState>;
  /** Reads and verifies the run. Throws `SEGMENT_FORGED`, `STORAGE_*`, `CHAIN_UNAVAILABLE`. */
  state(options?: Pick<DriveOptions, "signal">): Promise<LongRunState>;
  /** The state, now and after each change. It also ends when the run is paused or cancelled. Throws `SEGMENT_FORGED`, `STORAGE_*`. */
  follow(options?: FollowOptions): AsyncGenerator<LongRunState, void, undefined>;
  /** The result of a task's last segment, with the steps of all of them; undefined unless the task has ended. */
  result(task: number, options?: Pick<DriveOptions, "signal">): Promise<TaskResult | undefined>;
  /** Wei of CON that have gone back from the run's account to the requester. */
  returned(options?: Pick<DriveOptions, "signal">): Promise<bigint>;
  /** Adds wei of CON, and gas for them. A paused or cancelled run continues from its checkpoints. Returns the transfer of CON, if any. */
  topUp(amount: bigint, options?: TopUpOptions): Promise<Written<"token"> | undefined>;
  /**
   * Closes all jobs, and returns CON and gas to the requester. It needs neither the relay nor the storage service.
   *
   * @param options `wait`: whether to wait until running segments are settled. Default: true. `now`: as for `Job.cancel`.
   */
  cancel(
    options?: DriveOptions & { readonly wait?: boolean | undefined; readonly now?: boolean | undefined },
  ): Promise<CancelledLongRun>;
}
