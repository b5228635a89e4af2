import { QUICK_START_STEPS, WASM_PAGE_BYTES } from "@conun/vm/internal";
import { failure } from "../../errors/failure.ts";
import { RESULT_OVERHEAD_BYTES } from "../../private/spec.ts";
import { ceilDiv, MILLION, max, min, PRICED_STEPS, UNIT } from "../../protocol/amounts.ts";
import { encodeExtension } from "../../protocol/extension.ts";
import type { ChainParameters, JobSpec, TaskLimits, Terms } from "../../protocol/market.ts";
import { REFERENCE_PRICE } from "../../protocol/network-prices.ts";
import { type Address, type Hex, NOBODY, ZERO_HASH } from "../../protocol/primitives.ts";
import { PROVABLE_STEPS } from "../../protocol/slots.ts";
import { MODEST_STEPS, ordinaryPrice, speedOfPrice, threadSeconds } from "../../protocol/speeds.ts";
import type { Measurement } from "../local/measure.ts";
import { DEFAULT_LIMITS, type EstimateOptions } from "../options.ts";
import { auditedBatchSize, auditedJob, confidentAuditRate } from "./audits.ts";
import { bestBatchSize, busyStepLimit, evenBatchSize, LEAST_WORKERS } from "./batching.ts";
import { isFastChain, measuredSpeed, planBackupDelay, planNotice, planReplaySpeed } from "./clocks.ts";
import { BATCHES_AT_ONCE, type CostView, FUNDS_PARTS, LITTLE, reservedBy, stepsHeldBy } from "./cost.ts";
import type { Prices } from "./default-prices.ts";
import { mostPaid, planAuditRate, planProvableBond, planWindow, stepsInWindow } from "./judge.ts";
import { busyBatchSeconds, paysPublicGas } from "./lengths.ts";
import { planBatchPrices, planPrices, type Quote, quoteFor, stepsWorthGas } from "./prices.ts";
import { requireStepBounds } from "./step-bounds.ts";

/** What a task may use beyond what others were measured to need, and the least of that where windows are short. */
const STEP_MARGIN = 10n;
const LEAST_STEP_MARGIN = 2n;
const LEAST_STEP_LIMIT = 10_000_000n;
/** Version 2: the margin for tasks of so many steps or more, of which too few are measured to know their spread. */
const LONG_TASKS = { steps: 2_000_000_000n, margin: 32n } as const;
/** Highest price for 10^9 steps at which a default worker's stake holds the bonds of ample step limits on eight threads. */
export const AMPLE_PRICE = 2n * REFERENCE_PRICE;
const MAX_SLOTS = 16;
const LEAST_EXECUTE = 300;
/** Seconds from claim to commit for a task of unknown length. Workers claim it unseen only if its step limit fits. */
const UNKNOWN_EXECUTE = 1_800;
/** A worker may be this many times slower on a segment than this machine, or than an ordinary one. */
const SEGMENT_SLOWDOWN = 4;
/** The highest step limit of a batch that a research project pays for: `SponsorRules.sol`. */
const SPONSORED_STEPS = 1n << 40n;
const DAY = 86_400;
const HOUR = 3_600;

/** What the chain says to a new job. */
export interface ChainView {
  readonly terms: Terms & { readonly number: number };
  readonly parameters: ChainParameters;
  /** Unix seconds of the newest block. */
  readonly now: number;
  /** The resolver that the options lead to; none: votes. */
  readonly resolver?: Address | undefined;
  /** Workers that were at work of late. */
  readonly workers?: number | undefined;
  /** Owners that can take the job, if its audits may have to give its confidence. */
  readonly owners?: number | undefined;
  /** Members of the job's pool that can run it. */
  readonly members?: number | undefined;
  /** Whether that pool is the network's own, where a budget only reserves quota. */
  readonly isLab?: boolean | undefined;
  /** Wei of CON that the requester has; plenty if left out. */
  readonly funds?: bigint | undefined;
  /** Seconds until the project that pays for it may do so. */
  readonly notice?: number | undefined;
  /** What work costs there; the default prices if left out. */
  readonly quote?: Quote | undefined;
  /** The percentage of its validators' cheap allowance for chain growth that is used. */
  readonly load?: number | undefined;
}

/** What is known of the work. */
export interface WorkView {
  readonly programId: Hex;
  readonly tasksRoot: Hex;
  readonly taskCount: number;
  readonly manifestDigest: Hex;
  readonly measured: Measurement | undefined;
  /** Who keeps its outputs, if anybody is named. */
  readonly keeper?: Address | undefined;
}

/** Whether a job has no money of its own: a research project pays for it. */
export const isSponsored = ({ project, budget }: { readonly project: Hex; readonly budget: bigint | undefined }) =>
  project !== ZERO_HASH && budget === 0n;

/** The numbers of a job: pure, so that the same work and options give the same job. A `pool` must be given by its number. */
export function planJob(
  options: EstimateOptions,
  work: WorkView,
  chain: ChainView,
  identity: { readonly requester: Address; readonly salt: Hex },
): JobSpec {
  const { replicas = 1, retries = 1, timeouts = {}, project = ZERO_HASH } = options;
  requireStepBounds(options);
  const { measured } = work;
  const { segments } = measured ?? {};
  const { pages, outputBytes } = planSpace(options);
  const overhead = options.private === true ? BigInt(RESULT_OVERHEAD_BYTES) : 0n;
  const space = { pages, outputBytes: segments ? BigInt(segments.outputBytes) : outputBytes + overhead };
  const tight = { steps: planSteps(options, work, chain.parameters), ...space };
  const resolver = options.resolver === "votes" ? NOBODY : (chain.resolver ?? NOBODY);
  const provable = resolver !== NOBODY;
  // Version 2 changes nothing for quorum jobs, and research grants pay only for the windows of version 1.
  const version: 1 | 2 = provable && project === ZERO_HASH ? 2 : 1;
  const pool = options.pool === undefined ? 0 : Number(options.pool);
  // Where results can be proved wrong, further replicas decide nothing; of votes never more are asked than settle it.
  const maxReplicas = provable ? replicas : Math.min(MAX_SLOTS, replicas + retries, 2 * replicas - 1);
  const taskCount = BigInt(work.taskCount);
  const quote = quoteFor(options, measured, chain.quote);
  const cost: CostView = { ...planPrices(options, quote), replicas, maxReplicas, fee: chain.terms.requesterFee };
  const budget = isSponsored({ project, budget: options.budget }) ? undefined : options.budget;
  const isAmple = version === 2 && isFastChain(chain.parameters);
  const ample = isAmple ? ampleSteps(options, work, cost, chain) : 0n;
  const workers = Math.max(LEAST_WORKERS, chain.workers ?? 0);
  const kind = { taskCount, resolver, replicas, maxReplicas };
  const worthGas = stepsWorthGas({ ...kind, batchSize: 1 }, quote);
  const { parameters } = chain;
  const pricedSpeed = speedOfPrice(cost.stepPrice);
  const speed = measuredSpeed(measured, options.key !== undefined);
  // A named deadline or bond was meant for the usual batches.
  const isOpen = (options.batchSize ?? timeouts.execute ?? (provable ? options.bond : undefined)) === undefined;
  // A version 1 window would grow by 150 times a batch's duration, and a lower bound does not say how long a batch takes.
  const mayGrow = (version === 2 || !provable) && measured?.cut === false && isOpen;
  const audited = auditedJob(options, work, cost.stepPrice, chain.owners ?? 0);
  const batching = {
    taskCount,
    limits: tight,
    measured,
    provable,
    version,
    parameters,
    workers,
    worthGas,
    pricedSpeed,
    replaySpeed: planReplaySpeed(speed),
    savesGas: mayGrow && paysPublicGas(chain),
    busySeconds: mayGrow ? busyBatchSeconds(chain) : 0,
    auditedSize: auditedBatchSize(audited),
  };
  const limitsAt = (size: bigint): TaskLimits => {
    const steps = batching.busySeconds > 0 ? min(ample, busyStepLimit(batching) / size) : ample;
    return { ...tight, steps: max(tight.steps, steps) };
  };
  const atOnce = provable ? BATCHES_AT_ONCE.proofs : BATCHES_AT_ONCE.votes;
  const holds = (size: bigint) => {
    if (budget === undefined) return true;
    if (!batching.savesGas) return reservedBy(min(taskCount, atOnce * size), size, limitsAt(size), cost) <= budget;
    // Smaller batches cost more gas, so it is enough that the last one can start.
    const one = { ...kind, taskCount: size, batchSize: Number(size) };
    const withGas = { ...cost, ...planBatchPrices(options, one, () => 0n, chain.terms.providerFee, quote) };
    const perTask = withGas.taskFee + ((measured?.meanSteps ?? 0n) * cost.stepPrice) / PRICED_STEPS;
    return (taskCount - size) * BigInt(replicas) * perTask + reservedBy(size, size, tight, withGas) <= budget;
  };
  const chooseBatchSize = (): number => {
    const most = project === ZERO_HASH ? taskCount : max(1n, SPONSORED_STEPS / tight.steps);
    const best = min(most, bestBatchSize(batching));
    // A budget that no size fits is judged by the cheapest plan.
    return evenBatchSize(Number(heldBatchSize(best, holds) ?? (batching.savesGas ? best : 1n)), batching);
  };
  const batchSize = options.batchSize ?? (measured?.trial || segments ? 1 : chooseBatchSize());
  if (!Number.isInteger(batchSize) || batchSize < 1)
    throw failure("ARGUMENT_INVALID", `batchSize: ${batchSize} is not a number from 1.`);
  const limits = limitsAt(BigInt(batchSize));
  // A dead auditor or voter holds a batch for this long.
  const execute = Math.min(planExecute(batchSize, measured), batching.savesGas ? DAY : Infinity);
  const shapeAt = ({ taskFee, stepPrice }: Prices) => ({
    taskCount,
    batchSize,
    limits,
    taskFee,
    maxStepPrice: stepPrice,
  });
  const bondAt = (at: Prices) =>
    options.bond ??
    (provable
      ? planProvableBond(mostPaid(shapeAt(at)), chain.terms)
      : planBond(batchSize, limits, measured, at, chain.terms));
  const prices = planBatchPrices(options, { ...kind, batchSize }, bondAt, chain.terms.providerFee, quote);
  const shape = shapeAt(prices);
  const bond = bondAt(prices);
  const tasks = Math.min(batchSize, work.taskCount);
  const oldWindow = provable
    ? planWindow({ ...shape, limits: tight }, parameters, timeouts.verify)
    : Math.max(parameters.minWindow, timeouts.verify ?? 0);
  const auditRate = provable
    ? Math.max(planAuditRate(mostPaid(shape), bond), confidentAuditRate(audited, batchSize))
    : 0;
  const spec: JobSpec = {
    version: pool === 0 ? version : 2,
    ...identity,
    programId: work.programId,
    tasksRoot: work.tasksRoot,
    taskCount,
    batchSize,
    limits,
    budget: options.budget ?? 0n,
    taskFee: prices.taskFee,
    minStepPrice: prices.stepPrice,
    maxStepPrice: prices.stepPrice, // results judged by votes have one price
    rampSeconds: 0,
    replicas,
    maxReplicas,
    onNoQuorum: options.onNoQuorum ?? (retries > 0 ? "reopen" : "refund"),
    resolver,
    bond,
    auditRate: asked(options.auditRate, provable) ?? auditRate,
    commitTimeout: Math.max(chain.parameters.minCommitTimeout, timeouts.execute ?? execute),
    challengeWindow: version === 1 ? oldWindow : planNotice(parameters, oldWindow, timeouts.verify, segments?.seconds),
    postingDeadline: planDeadline((chain.notice ?? 0) + (timeouts.match ?? DAY), options.key !== undefined, chain),
    terms: chain.terms.number,
    manifestDigest: work.manifestDigest,
    callback: options.callback ?? NOBODY,
    project,
    extension: encodeExtension({
      attester: work.keeper,
      pool,
      replaySpeed: version === 2 ? batching.replaySpeed : 0n,
      backupDelay: version === 2 && replicas === 1 ? planBackupDelay(tasks, measured, speed, parameters) : 0,
    }),
  };
  return spec;
}

/** A share of batches in parts of a million. */
function asked(share: number | undefined, provable: boolean): number | undefined {
  if (share === undefined) return undefined;
  if (!provable) throw failure("ARGUMENT_INVALID", "auditRate: only results that can be proved wrong are audited.");
  if (!(share >= 0 && share <= 1)) throw failure("ARGUMENT_INVALID", `auditRate: ${share} is not between 0 and 1.`);
  return Math.ceil(share * Number(MILLION));
}

/** Memory and output that one task may use. */
export function planSpace({ limits = {} }: EstimateOptions): Omit<TaskLimits, "steps"> {
  const { memoryBytes, outputBytes } = { ...DEFAULT_LIMITS, ...defined(limits) };
  return { pages: BigInt(Math.ceil(memoryBytes / WASM_PAGE_BYTES)), outputBytes: BigInt(outputBytes) };
}

export const stepsIn = (seconds: number): bigint => min(BigInt(Math.ceil(seconds)) * MODEST_STEPS, PROVABLE_STEPS);

/** Most steps that a task gets where the requester names none: what the market takes, unless a time is named. */
export const stepCeiling = ({ limits: { seconds } = {} }: EstimateOptions): bigint =>
  seconds === undefined ? PROVABLE_STEPS : stepsIn(seconds);

/**
 * Steps that one task may take. A program takes the same steps everywhere: where every task was measured that is the limit.
 * Others may need ten times as many, unless a window would have to be much longer for it, and twice as many always.
 */
function planSteps(options: EstimateOptions, { measured, taskCount }: WorkView, parameters: ChainParameters): bigint {
  if (options.limits?.steps !== undefined) return options.limits.steps;
  if (measured?.segments !== undefined) return measured.segments.steps;
  if (measured?.trial !== undefined) return stepCeiling(options);
  // Not the ceiling: window and stake grow with the limit.
  const usual = stepsIn(options.limits?.seconds ?? DEFAULT_LIMITS.seconds);
  if (measured === undefined || measured.cut) return usual;
  const ceiling = stepCeiling(options);
  const { tasks, maxSteps, allowance = 0n } = measured;
  if (tasks >= taskCount) return min(max(1n, maxSteps), ceiling);
  const ample = min(max(LEAST_STEP_LIMIT, STEP_MARGIN * (maxSteps + allowance)), usual);
  return min(max(LEAST_STEP_MARGIN * (maxSteps + allowance), min(ample, stepsInWindow(parameters))), ceiling);
}

/**
 * A step limit that heavy-tailed tasks seldom reach, for version 2, where it does not lengthen the window; zero if the plan has
 * no such choice. It is bounded by what the limit still costs: the budget that batches reserve, and the workers' bonds.
 */
function ampleSteps(
  options: EstimateOptions,
  { measured, taskCount }: WorkView,
  cost: CostView,
  { funds }: ChainView,
): bigint {
  // These limits are multiples of a measured task, so their bonds follow the price of an hour.
  const isDear = ordinaryPrice(cost.stepPrice) > AMPLE_PRICE;
  const isFixed = options.limits?.steps !== undefined || options.bond !== undefined || isDear;
  if (isFixed || measured === undefined || measured.cut || measured.tasks >= taskCount) return 0n;
  const { allowance = 0n } = measured;
  const maxSteps = measured.maxSteps + allowance;
  const meanSteps = measured.meanSteps + allowance;
  const tasks = BigInt(taskCount);
  const available = options.budget ?? (funds === undefined ? undefined : funds / FUNDS_PARTS);
  const bounds = [
    maxSteps < LONG_TASKS.steps ? min(STEP_MARGIN * maxSteps, QUICK_START_STEPS) : LONG_TASKS.margin * maxSteps,
    // A suggested budget then holds all batches at once, and has room for a repost.
    max(STEP_MARGIN * meanSteps, stepsHeldBy(LITTLE / 2n, tasks, cost)),
    ...(available === undefined ? [] : [stepsHeldBy(available, tasks, cost)]),
    PROVABLE_STEPS / BigInt(Math.max(1, Math.trunc(options.batchSize ?? 1) || 1)),
  ];
  return bounds.reduce(min, stepCeiling(options));
}

/** @param holds Whether the budget holds batches of a size. */
function heldBatchSize(best: bigint, holds: (size: bigint) => boolean): bigint | undefined {
  for (let size = best; size >= 1n; size /= 2n) if (holds(size)) return size;
  return undefined;
}

/** Twice what a batch earns: more than a liar can win, and not so much that few can afford it. */
function planBond(
  batchSize: number,
  limits: TaskLimits,
  measured: Measurement | undefined,
  prices: { taskFee: bigint; stepPrice: bigint },
  terms: Terms,
): bigint {
  const steps = measured?.meanSteps ?? limits.steps;
  const earned = BigInt(batchSize) * (prices.taskFee + (steps * prices.stepPrice) / PRICED_STEPS);
  return max(10n * terms.expiryFloor, ceilDiv(2n * earned, UNIT)) * UNIT;
}

function planExecute(batchSize: number, measured: Measurement | undefined): number {
  if (measured?.segments !== undefined) {
    const { seconds, steps } = measured.segments;
    return LEAST_EXECUTE + Math.ceil(SEGMENT_SLOWDOWN * Math.max(seconds, threadSeconds(steps)));
  }
  if (measured?.trial !== undefined) return UNKNOWN_EXECUTE;
  const steps = (measured?.maxSteps ?? 0n) * BigInt(batchSize);
  return Math.max(LEAST_EXECUTE, Number((4n * steps) / MODEST_STEPS));
}

/** With a key, a full hour: then two programs that post the same at once post the very same job, and one is refused. */
function planDeadline(match: number, keyed: boolean, { now, parameters }: ChainView): number {
  const wished = now + match;
  const rounded = keyed ? Math.ceil(wished / HOUR) * HOUR : wished;
  return Math.min(rounded, now + parameters.maxPosting);
}

function defined<T extends object>(options: T): Partial<{ [K in keyof T]: NonNullable<T[K]> }> {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)) as Partial<{
    [K in keyof T]: NonNullable<T[K]>;
  }>;
}
