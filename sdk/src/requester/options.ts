import type { TaskResult } from "@conun/vm";
import type { ConunError } from "../errors/error.ts";
import type { NoQuorum } from "../protocol/market.ts";
import type { Address, Hex, JobId } from "../protocol/primitives.ts";
import type { SecretOptions } from "../scripts/secrets.ts";
import type { JobAnnotations } from "../storage/codec/annotations.ts";
import type { InputsProgress } from "../storage/publish/inputs.ts";
import type { JobSeed } from "../storage/publish/seeds.ts";
import type { InputsCheckpoint } from "../storage/publish/uploads.ts";
import type { Measurement, MeasuringProgress } from "./local/measure.ts";
import type { StreamLink } from "./track/stream-link.ts";
import type { CheckOptions } from "./verify/options.ts";

/** Limits where the requester names none; `seconds` only for tasks that could not be measured. */
export const DEFAULT_LIMITS = { memoryBytes: 512 * 2 ** 20, outputBytes: 10 * 2 ** 20, seconds: 300 } as const;

/** What one task may use. */
export interface LimitOptions {
  /**
   * Steps of the meter, and what `seconds` allow at most. If left out, the most that a task took, where all of them were
   * measured; else 2 to 32 times the longest measured task, as far as budget, bonds and window allow. A job that is posted
   * early gets the most that the market allows.
   */
  readonly steps?: bigint | undefined;
  /** Bytes of linear memory; 512 MiB. For a container, all of its memory; 2 GiB. */
  readonly memoryBytes?: number | undefined;
  /** Bytes of output; 10 MiB. For a container, the default is as much as its disk holds. */
  readonly outputBytes?: number | undefined;
  /** @internal Whether a container's output above `outputBytes` is stored as files. By default it is, unless `outputBytes` is given. */
  readonly storesFiles?: boolean | undefined;
  /**
   * Time on a machine of 200 million steps a second, after which tasks are cut off, here and at workers. If left out, a task
   * may take what the market allows, 2^40 steps; 300 where none could be measured.
   *
   * For a container, seconds of running time. If left out, four hours, or less if the budget is small for the job.
   */
  readonly seconds?: number | undefined;
}

/** What is paid. */
export interface PriceOptions {
  /** Wei for each task and replica, whatever its steps; the network's price of 2 ms and what gas takes, for a research project 0. */
  readonly taskFee?: bigint | undefined;
  /** Wei for 10^9 steps. If left out, the price at which a thread-hour of the program costs the network's price. */
  readonly stepPrice?: bigint | undefined;
  /**
   * The program's speed on an ordinary thread, from which the default step price follows. If left out, it is measured; a job with
   * a `key` or a `project` counts as 3 * 10^9.
   */
  readonly stepsPerSecond?: number | undefined;
}

/** Seconds that a stage may take. */
export interface TimeoutOptions {
  /** From posting until nothing is claimed any more; a day, or a week on a network with its own pool. */
  readonly match?: number | undefined;
  /** From a claim to its commitment; by what was measured, five minutes at least. */
  readonly execute?: number | undefined;
  /**
   * The least time from the last reveal to payment, in which results can be challenged. With a resolver, the window also has
   * room to recompute the batch.
   */
  readonly verify?: number | undefined;
}

/** How segments are checked, and their length in one of two units: by default about two minutes. */
export interface CheckpointOptions {
  /** At the measured speed. */
  readonly seconds?: number | undefined;
  /** Raised to what saving and loading a checkpoint need. */
  readonly steps?: bigint | undefined;
  /**
   * Leaves segments to audits and spot checks, instead of having a second owner confirm each one. This halves the price, but one
   * dishonest worker can then spoil a task while the requester is away. Jobs in a pool always do so.
   */
  readonly sample?: boolean | undefined;
  /**
   * False keeps the money for later segments with the requester: the storage service's relay never gets the run key. The tasks then
   * advance only while the requester follows the job. The choice is recorded on the chain, and cannot be undone.
   */
  readonly relay?: boolean | undefined;
}

/** How a job is to be run. */
export interface JobOptions extends SecretOptions, Pick<CheckOptions, "tolerance" | "compare" | "compareIgnore"> {
  /** Wei of CON that the job may cost at most, fees included. All of it is escrowed; what is not spent comes back. */
  readonly budget: bigint;
  /** Only members of this pool may claim: its number, `NUMBER@MANAGER`, or the name of one that the signer manages. */
  readonly pool?: number | string | undefined;
  /** Encrypts program, inputs and outputs to the pool. */
  readonly private?: boolean | undefined;
  /** Owners in the pool that are asked not to claim. The market does not enforce it. */
  readonly exclude?: readonly Address[] | undefined;
  /**
   * Whether a container job of more than 32 tasks is cancelled with `TRIAL_FAILED` if its first tasks all fail. `map` waits up to
   * a minute for them; after that, reading the job throws. True for `map`, false for `prepare`. Given as false, it also plans for
   * long tasks, with a batch for each, and a WebAssembly program is not checked for use of today's date.
   */
  readonly trial?: boolean | undefined;
  /** @internal Plans as with `trial`, but lets the job go on even if its first tasks all fail. */
  readonly trialMayFail?: boolean | undefined;
  /** @internal The task stream that the job belongs to. */
  readonly stream?: StreamLink | undefined;
  /** @internal Further fields of the job's manifest, which are encrypted if the job is private. */
  readonly annotations?: Pick<JobAnnotations, "seed" | "rerun"> | undefined;
  /** The `state()` of the signer's job whose tasks this one runs again. It is then listed under that job. */
  readonly retryOf?: { readonly jobId: JobId; readonly postedBlock: number } | undefined;
  /**
   * Who judges results: `votes` of replicas, `proofs` in the network's own game, or a resolver by its address. With
   * proofs one worker a batch is enough, as long as somebody recomputes it: whoever finds a wrong result is paid for it.
   * Left out: proofs, if the network has a game and it can judge tasks as long as these; else votes.
   */
  readonly resolver?: "votes" | "proofs" | Address | undefined;
  /**
   * A whole number below 2^256 from which, with each task's index and input, the tasks' random streams are derived.
   * The same seed and inputs give the same results. By default, each job or stream gets a new seed, which its `seed` holds.
   * With a `key`, the default follows from that key and the account.
   * `index` is the seed of stored jobs whose tasks were seeded by their indices.
   */
  readonly seed?: JobSeed | undefined;
  /** Workers that have to agree on a batch: by default 1 with fraud proofs, and 2 without. */
  readonly replicas?: number | undefined;
  /**
   * Further workers that votes ask in case results differ, all at once, and no more than can matter: one less than
   * replicas. With any, a batch for which too few workers came is tried again. 1.
   */
  readonly retries?: number | undefined;
  /** Tasks answered together; by what was measured if left out. */
  readonly batchSize?: number | undefined;
  /**
   * Whether tasks that ran out of steps are posted again while results are read, with a limit that is measured then, out of
   * what is left of the budget. True, unless `limits.steps` or a `callback` is given, or a project pays.
   */
  readonly repost?: boolean | undefined;
  /**
   * With a `budget`, tasks of an optimistic job that outlast a trial of about 5 s run in segments, each of which ends with a
   * checkpoint. False turns that off. With a length, a job that needs checkpoints and cannot have them is refused.
   * `prepare` uses them only if this is given, such as `{}`.
   */
  readonly checkpoints?: CheckpointOptions | false | undefined;
  /** Called with the reason if long tasks cannot have checkpoints. They are then measured to their end. */
  readonly onCheckpointsRefused?: ((reason: ConunError) => void) | undefined;
  /** Called before payment if an option has no effect, or the price is far too high. Default: `console.warn`, once for each text. */
  readonly onWarning?: ((text: string) => void) | undefined;
  /** Called when tasks are posted again, or cannot be. */
  readonly onRepost?: ((repost: Repost) => void) | undefined;
  /** Gives wei of CON for a repost, up to what is wished, in addition to the budget. A pipeline lends its own this way. */
  readonly extraFunds?: ((wished: bigint) => Promise<bigint>) | undefined;
  /** Idempotency: the same key of the same account never posts twice; the job that exists is returned. */
  readonly key?: string | undefined;
  /** Shown in lists of jobs, to every reader unless the job is private. Default: the name of the script or command; none if private. */
  readonly name?: string | undefined;
  readonly description?: string | undefined;
  /** What the outputs are, for people and programs that show them; `application/octet-stream`. */
  readonly mediaType?: string | undefined;
  readonly limits?: LimitOptions | undefined;
  readonly price?: PriceOptions | undefined;
  readonly timeouts?: TimeoutOptions | undefined;
  /** Where too few workers come for a quorum of votes; `reopen` if there are retries. */
  readonly onNoQuorum?: NoQuorum | undefined;
  /** Share of batches, 0 to 1, that one more worker repeats, drawn by lot; only with a resolver. By the confidence, price and bond. */
  readonly auditRate?: number | undefined;
  /**
   * The probability with which the checks catch a worker that is wrong in a tenth of its results; 0.99 outside a trusted lab. The
   * job's audits are sized for it, unless 0.99 or more is given: the reader's machine then computes all checks. If it is given,
   * the job records it publicly, every reader applies it as `check.confidence`, and the tasks get no checkpoints. Container jobs
   * and private jobs are then refused.
   */
  readonly confidence?: number | undefined;
  /** @internal `audits` if nobody will follow the job; `requester` if its checks are all or none, or not in its price. */
  readonly checkedBy?: "audits" | "requester" | undefined;
  /** Wei of stake that a worker risks for each batch; by the batch's price if left out. With a resolver even units. */
  readonly bond?: bigint | undefined;
  /** Whether the budget comes out of the account's prepaid balance in the market, and what is left goes back there. */
  readonly prepaid?: boolean | undefined;
  /**
   * An approved research project that the account belongs to: with a budget of zero the job pays no protocol fees, lives
   * on what the project pays after `sponsorJob` of `@conun/sdk/economy`, and stays open longer by the days of notice.
   */
  readonly project?: Hex | undefined;
  /**
   * Whether results are paid only once the storage has signed that it keeps their outputs, or these were shown on the chain.
   * True, where the storage signs receipts and the market knows keepers.
   */
  readonly keeper?: boolean | undefined;
  /** Contract to notify of settled batches. */
  readonly callback?: Address | undefined;
  /** Cap in wei for one unit of gas. */
  readonly maxFeePerGas?: bigint | undefined;
  readonly signal?: AbortSignal | undefined;
  /** What an estimate of the same work has measured: its tasks are not run again. */
  readonly measured?: Measurement | undefined;
  /**
   * Whether the job may be posted while trial tasks that take more than about 3 s still run here. If they then show that it
   * should not have been, it is cancelled, and reading its results throws why. Keep the connection open until then.
   *
   * `whole` puts all of the budget into escrow. `starter` holds back most of a large budget until a trial task has succeeded.
   * The default is `whole` for `map` with a `budget`, and otherwise false. Never with a `key`, in a quorum job, on a public
   * chain, or if the budget does not hold all tasks at the highest step limit.
   */
  readonly postEarly?: "whole" | "starter" | false | undefined;
  /** Called if a job waits for its trial only because of its budget, with the wei that posting early would reserve. */
  readonly onTrialAwaited?: ((needed: bigint) => void) | undefined;
  /**
   * Called when the trial of a job that was posted early has ended, with the job's expected cost in wei. If it throws, the job
   * is cancelled.
   */
  readonly onTrialEnded?: ((measured: Measurement, expected: bigint) => void) | undefined;
  /** Called if a starter budget could not be topped up. The job goes on with what it has. */
  readonly onTopUpError?: ((error: unknown) => void) | undefined;
  /** Called with the result of each task that is run here, by its index in the job. */
  readonly onTried?: ((task: number, result: TaskResult) => void) | undefined;
  /** Called while a task is run here that takes more than a second or two. */
  readonly onMeasuring?: ((progress: MeasuringProgress) => void) | undefined;
  /** Called once the first tasks were run here: before anything is stored, unless they are long. */
  readonly onMeasured?: ((measured: Measurement) => void) | undefined;
  /** Called with the bytes of the program that are stored, now and then. */
  readonly onProgramStored?: ((bytes: number) => void) | undefined;
  /** Called while inputs are stored. */
  readonly onStored?: ((progress: InputsProgress) => void) | undefined;
  /**
   * Goes on where storing the same inputs was interrupted before, or takes what finds that out for a program's name and a seed.
   * Inputs are stored with their seeds, so this needs a `seed` or a `key`.
   */
  readonly checkpoint?:
    | InputsCheckpoint
    | ((program: string, seed?: JobSeed) => Promise<InputsCheckpoint | undefined>)
    | undefined;
}

/** As {@link JobOptions}; if the budget is left out, it is what an estimate suggests. */
export type MapOptions = Omit<JobOptions, "budget"> & { readonly budget?: bigint | undefined };

export type EstimateOptions = MapOptions & {
  /** How many inputs there are, where that is known: no more than a million are looked at then. */
  readonly taskCount?: number | undefined;
};

/** What becomes of tasks that ran out of steps. */
export type Repost = {
  /** Their numbers in the job. */
  readonly tasks: readonly number[];
} /** They are run here now, to know what they take. */ & (
  | { readonly kind: "measuring" }
  /** The budget is held for the other results until these are final. */
  | { readonly kind: "waiting" }
  | {
      readonly kind: "posted";
      readonly jobId: JobId;
      /** Their new limit. */
      readonly steps: bigint;
      /** Seconds from their results until these are final, if they use their whole limit. */
      readonly challengeWindow: number;
    }
  /** They did not end here either, or could not be run here. */
  | { readonly kind: "endless" }
  | {
      readonly kind: "tooDear";
      /** Wei of CON that they need, and that the budget has left. */
      readonly needed: bigint;
      readonly left: bigint;
    }
);
