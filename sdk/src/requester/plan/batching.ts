/** How many tasks a batch has: docs/design/decisions/market.md. */
import { ceilDiv, max, min } from "../../protocol/amounts.ts";
import type { ChainParameters, TaskLimits } from "../../protocol/market.ts";
import { PROVABLE_STEPS } from "../../protocol/slots.ts";
import { MODEST_STEPS, ORDINARY_STEPS, SLOWEST_STEPS } from "../../protocol/speeds.ts";
import type { Measurement } from "../local/measure.ts";
import { provableBatchSize } from "./judge.ts";
import { PUBLIC_BATCH_SECONDS } from "./lengths.ts";
import { BATCH_STEPS_BOUND } from "./step-bounds.ts";

/** Batches of a job at least, so that several workers share it. */
export const LEAST_BATCHES = 8;
/** Workers that a job is planned for at least. */
export const LEAST_WORKERS = 2;
/** Steps of a batch that is neither too short to be worth its gas nor too long to be lost. */
const BATCH_STEPS = 5_000_000_000n;
/** Seconds of a thread that a batch grows to at most in order to save gas that the job pays. */
const SAVING_SECONDS = 600;
const MAX_BATCH = 1_000n;
/** Bytes of output of a batch, which is fetched and checked as a whole. */
const BATCH_OUTPUT_BYTES = 64n << 20n;
/** Seconds that a batch costs its worker beside its tasks: transactions, storing outputs. */
const BATCH_SECONDS = 0.1;
/** What a second of window counts beside one until results are there: nobody has to stay for it. */
const WINDOW_WEIGHT = 0.1;

/** Version 2: steps that a batch grows to, from one second of a thread in a small job to ten in a large one. */
const GROWN_STEPS = { least: ORDINARY_STEPS, most: 10n * ORDINARY_STEPS } as const;
/** Version 2: batches that a job keeps. */
const KEPT_BATCHES = { small: 32n, perWorker: 32n } as const;
/** Batches a second that one job can count on from a private network's chain. */
const CHAIN_RATE = 100;
/**
 * Version 2: tasks from which a grown batch has a power of two of them, as a chunk of inputs has. Otherwise two workers fetch
 * and hash each chunk at the border of a batch.
 */
const ALIGNED_FROM = 32n;

/**
 * Bounds of a batch that grows to save a public chain's gas: its tasks, its step limit, by which the market times reveals, and
 * the seconds that this limit may add to its window. Default workers take windows of two weeks.
 */
const PUBLIC_BATCH = { tasks: 10_000n, steps: 1n << 46n, replaySeconds: 5n * 86_400n } as const;

/** What the size of batches depends on. */
export interface Batching {
  readonly taskCount: bigint;
  readonly limits: TaskLimits;
  readonly measured: Measurement | undefined;
  /** Whether windows have room for computing a batch again. */
  readonly provable: boolean;
  /** Of the specification. In version 2, the window does not grow with the step limit. */
  readonly version: 1 | 2;
  readonly parameters: ChainParameters;
  readonly workers: number;
  /** Steps of a batch whose pay bears its gas; none where the job pays for no gas. */
  readonly worthGas: bigint;
  /** Steps per second that its step price was set for. */
  readonly pricedSpeed: number;
  /** Steps per second that its window allows for. */
  readonly replaySpeed: bigint;
  /** Whether batches may take hours to save gas. */
  readonly savesGas: boolean;
  /** Thread-seconds that the chain's load asks of a batch. */
  readonly busySeconds: number;
  /** The size that keeps the audits of its confidence cheap. */
  readonly auditedSize?: bigint | undefined;
}

/** Tasks of a batch with which a job is there and final soonest, and no fewer than are worth a batch's gas. */
export function bestBatchSize(job: Batching): bigint {
  const { taskCount, limits, measured, provable, parameters, workers } = job;
  const steps = stepsOf(job);
  const output = BigInt(Math.max(1, ...(measured?.results ?? []).map(({ output }) => output.length)));
  const saving = min(taskCount, min(job.worthGas, BigInt(Math.round(SAVING_SECONDS * job.pricedSpeed))) / steps);
  const short = provable ? max(provableBatchSize(limits, parameters), soonest(job, steps)) : MAX_BATCH;
  const usual = min(short, max(BATCH_STEPS / steps, saving));
  const bounds = [
    job.version === 2 && measured?.cut === false ? max(usual, grownSize(job, steps)) : usual,
    max(ceilDiv(taskCount, BigInt(Math.max(LEAST_BATCHES, 2 * workers))), saving),
    (BATCH_STEPS_BOUND - 1n) / limits.steps,
    [job.auditedSize ?? MAX_BATCH, saving, GROWN_STEPS.least / steps].reduce(max),
  ];
  const size = max(bounds.reduce(min, MAX_BATCH), job.savesGas ? publicSize(job, steps) : busySize(job, steps));
  return max(1n, min(size, BATCH_OUTPUT_BYTES / output));
}

function publicSize({ taskCount, limits, worthGas, pricedSpeed, replaySpeed }: Batching, steps: bigint): bigint {
  const wanted = min(worthGas, BigInt(Math.round(PUBLIC_BATCH_SECONDS * pricedSpeed)));
  const limit = min(PUBLIC_BATCH.steps, PUBLIC_BATCH.replaySeconds * replaySpeed);
  return [wanted / steps, limit / limits.steps, taskCount].reduce(min, PUBLIC_BATCH.tasks);
}

function busySize(job: Batching, steps: bigint): bigint {
  const wanted = BigInt(Math.round(job.busySeconds * job.pricedSpeed));
  const shared = ceilDiv(job.taskCount, BigInt(LEAST_BATCHES));
  return [wanted / steps, busyStepLimit(job) / job.limits.steps, shared].reduce(min, MAX_BATCH);
}

/** The step limit of a whole batch on a busy chain: its bond is at most that of the longest ordinary task, which small stakes hold. */
export const busyStepLimit = ({ pricedSpeed }: Batching): bigint =>
  (PROVABLE_STEPS * BigInt(Math.round(pricedSpeed))) / ORDINARY_STEPS;

/**
 * The size from half of a size up to it with which the last batch is fullest, where its gas counts: all tasks have one fee,
 * which has to pay for that batch too.
 */
export function evenBatchSize(size: number, job: Batching): number {
  const last = (tasks: number): bigint => ((job.taskCount - 1n) % BigInt(tasks)) + 1n;
  if (last(size) * stepsOf(job) >= job.worthGas) return size;
  let best = size;
  for (let tasks = size - 1; 2 * tasks > size; tasks--) if (last(tasks) > last(best)) best = tasks;
  return best;
}

/**
 * Tasks of a batch that is long against its transactions, and short against the job. With any number of threads, a job takes
 * the chain's time for its batches, and the duration of a batch and of its audit. The sum is least where both are equal.
 */
function grownSize({ taskCount, workers }: Batching, steps: bigint): bigint {
  const work = taskCount * steps;
  const balanced = BigInt(Math.floor(Math.sqrt(Number(work * ORDINARY_STEPS) / (2 * CHAIN_RATE))));
  const share = min(balanced, work / (KEPT_BATCHES.perWorker * BigInt(workers)));
  const size = min(GROWN_STEPS.most, max(GROWN_STEPS.least, share)) / steps;
  const aligned = size < ALIGNED_FROM ? size : 2n ** BigInt(Math.round(Math.log2(Number(size))));
  return min(aligned, taskCount / KEPT_BATCHES.small);
}

const stepsOf = ({ measured, limits }: Batching): bigint => max(1n, measured?.meanSteps ?? limits.steps);

/**
 * With b tasks to a batch each worker spends `overhead / b` seconds on batches as such, and each of the b adds to the window
 * and to the half batch that the last worker ends after the others. The sum is least where both are equal.
 */
function soonest({ taskCount, limits, workers }: Batching, steps: bigint): bigint {
  const overhead = (Number(taskCount) * BATCH_SECONDS) / workers;
  const window = Number(limits.steps) / Number(SLOWEST_STEPS);
  const computing = Number(steps) / Number(MODEST_STEPS);
  return BigInt(Math.round(Math.sqrt(overhead / (WINDOW_WEIGHT * window + computing / 2))));
}
