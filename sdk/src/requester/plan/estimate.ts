import type { Client } from "../../client/client.ts";
import type { JobReader } from "../../private/posting.ts";
import { PRIVATE_PROGRAM_PREFIX } from "../../private/spec.ts";
import { MILLION } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Hex, NOBODY, ZERO_HASH } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import { type Guarantee, guaranteeOf } from "../../runtimes/guarantee.ts";
import { getWordGas } from "../../transactions/word-gas.ts";
import type { Measurement } from "../local/measure.ts";
import type { EstimateOptions } from "../options.ts";
import { warn } from "../request/accept.ts";
import { checksFor, isLocalConfidence } from "../verify/confidence.ts";
import { plannedConfidence } from "./audits.ts";
import { challengeNotices } from "./challenge-funds.ts";
import type { CostEstimate } from "./cost.ts";
import { peekInputs, type TaskInputs } from "./inputs.ts";
import { chooseSeed } from "./job-seed.ts";
import { auditRateOf } from "./judge.ts";
import { MEASURED_TASKS } from "./measuring.ts";
import { noticesOf, type PlanNotice } from "./notices.ts";
import { type Odds, oddsOfJob } from "./odds.ts";
import { estimatePrice, type PriceEstimate } from "./price-estimate.ts";
import { describeOverpricing } from "./prices.ts";
import type { LoadedProgram } from "./program.ts";
import { resolveOptions } from "./resolve.ts";
import { describeUnknown } from "./timed.ts";
import { earlyRule, measuringFor, plannedProgram, planWork } from "./work.ts";

/** What a job is expected to cost and how it will be cut. */
export interface Estimate extends CostEstimate {
  readonly guarantee: Guarantee;
  /** The workers that could read a private job if it were posted now. */
  readonly readers?: readonly JobReader[];
  /** Whether outputs above the output limit would be stored as files. */
  readonly storesFiles?: boolean | undefined;
  /** What cannot be known before the job runs, for the user. `expected` is then the most that the tasks can cost. */
  readonly unknown?: string;
  /** Where gas or finality makes the job expensive or slow. `map` passes their messages to `onWarning` before it pays. */
  readonly notices?: readonly PlanNotice[];
  readonly tasks: number;
  readonly batches: bigint;
  /** By the hour and by the job, in CON and in money that people know. */
  readonly price: PriceEstimate;
  /** Share of batches that one more worker repeats where the first one's owner has no record, 0 to 1. */
  readonly auditShare: number;
  /**
   * How likely a wrong result would be paid at most, if nobody but the job's own workers looked; see `oddsOfJob`. Its
   * `foundBy.audit` is the share of audits where the owner has the longest record.
   */
  readonly odds: Odds;
  /** Left out in a trusted lab, and for containers, private jobs and long tasks. */
  readonly confidence?: number | undefined;
  /** Whether the reader's machine computes all checks of the confidence, as it does if 0.99 or more was asked for. */
  readonly isCheckedLocally?: boolean;
  /** The checks that each worker must pass for the confidence. Audits count, and the reader's machine does the rest. */
  readonly checksPerWorker?: number;
  /** What was found by running the first tasks here, and the largest. */
  readonly measured: Measurement | undefined;
  /** What the requester's own transactions cost: posting, closing. */
  readonly gas: {
    /** Units of gas. */
    readonly units: bigint;
    /** Wei of the chain's own coin at the present price. */
    readonly cost: bigint;
  };
  /** The job as it would be posted; its roots are empty, because nothing was stored. */
  readonly spec: JobSpec;
}

/** What a first job takes, posted with a permit and closed with its refund: new words of storage, and gas beside them. */
const REQUESTER = { words: 3n, gas: 165_000n } as const;
/** Inputs whose sizes are looked at, at most, where they need not be counted. */
export const LOOKED_AT = 1_000_000;
/** The rest of a private program's id takes a signature. */
const UNKNOWN_PRIVATE_PROGRAM = PRIVATE_PROGRAM_PREFIX.padEnd(ZERO_HASH.length, "0") as Hex;

/**
 * What a job would cost. Nothing is stored, posted or signed; all inputs are looked at, and the first tasks and the
 * largest are run here.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`, or what the program throws when it is pinned.
 */
export async function estimateJob(
  client: Client,
  program: LoadedProgram,
  inputs: TaskInputs,
  given: EstimateOptions,
): Promise<Estimate> {
  const { traits } = program;
  const { options, chain } = await resolveOptions(client, traits, given);
  const { signal } = options;
  const readers =
    options.private === true
      ? await (await import("../../private/index.ts")).getJobReaders(client, Number(options.pool), signal)
      : undefined;
  const seed = chooseSeed(client.address, options);
  const { first, all, sizes, usesJobSeed } = await peekInputs(inputs, MEASURED_TASKS, program.name, seed);
  const measuring = measuringFor(client, program, options, chain);
  await measuring.first(first);
  const most = options.taskCount === undefined ? Number.POSITIVE_INFINITY : Math.min(options.taskCount, LOOKED_AT);
  await lookAt(all, most, signal).catch((error: unknown) => {
    measuring.stop();
    throw error;
  });
  const taskCount = options.taskCount ?? sizes().count;
  const measured = await measuring.largest(sizes(), earlyRule(client, options, chain, taskCount));
  warn(options, describeOverpricing(options, measured));
  const work = {
    programId: readers === undefined ? (await plannedProgram(program, measured)).id : UNKNOWN_PRIVATE_PROGRAM,
    tasksRoot: ZERO_HASH,
    taskCount: Math.max(1, taskCount),
    manifestDigest: ZERO_HASH,
    measured,
    traits,
  };
  const identity = { requester: client.address ?? NOBODY, salt: ZERO_HASH };
  const { spec, cost } = await planWork(client, options, work, chain, identity);
  const [fees, wordGas, unfunded] = await Promise.all([
    client.provider.getFeeData(),
    getWordGas(client),
    challengeNotices(client, spec, options),
  ]);
  const units = REQUESTER.gas + REQUESTER.words * wordGas;
  const { stepsPerSecond } = traits;
  const isUnknown = stepsPerSecond !== undefined && measured === undefined;
  const guarantee = guaranteeOf(spec, { ...program.traits, isPrivate: options.private });
  const confidence = await plannedConfidence(client, options, { spec, measured, guarantee });
  return {
    ...cost,
    ...(isUnknown && { unknown: describeUnknown(spec, stepsPerSecond) }),
    guarantee,
    ...(readers && { readers }),
    ...(options.limits?.storesFiles && { storesFiles: true }),
    notices: [...noticesOf(options, { spec, cost }, measured, chain), ...unfunded],
    tasks: taskCount,
    batches: batchCount(spec),
    price: estimatePrice(client, options, { spec, expected: cost.expected, quote: chain.quote, stepsPerSecond }),
    auditShare: auditRateOf(spec) / Number(MILLION),
    odds: oddsOfJob(spec),
    ...(confidence !== undefined && { confidence, checksPerWorker: checksFor(confidence) }),
    ...(isLocalConfidence(options.confidence) && { isCheckedLocally: true }),
    measured: measured && usesJobSeed() ? { seed, ...measured } : measured,
    gas: { units, cost: units * (fees.gasPrice ?? 0n) },
    spec,
  };
}

/** Takes tasks until there are no more, or it has so many. */
export async function lookAt(
  tasks: Iterable<unknown> | AsyncIterable<unknown>,
  most: number,
  signal: AbortSignal | undefined,
): Promise<void> {
  let number = 0;
  if (Symbol.asyncIterator in tasks) {
    for await (const _ of tasks) {
      signal?.throwIfAborted();
      if (++number >= most) break;
    }
  } else {
    for (const _ of tasks) if (++number >= most) break;
  }
}
