/** Planning a job whose steps count time. See docs/reference/verification.md, "Batches and the time limit". */
import { failure } from "../../errors/failure.ts";
import { max, min, UNIT } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { REFERENCE_PRICE } from "../../protocol/network-prices.ts";
import { PROVABLE_STEPS } from "../../protocol/slots.ts";
import { batchCount } from "../../protocol/spec.ts";
import { DEFAULT_DISK_BYTES } from "../../runtimes/container-program.ts";
import { timedStepPrice } from "../../runtimes/price.ts";
import type { ProgramTraits, Resources } from "../../runtimes/runtime.ts";
import type { Measurement } from "../local/measure.ts";
import type { EstimateOptions } from "../options.ts";
import { LEAST_BATCHES, LEAST_WORKERS } from "./batching.ts";
import { BATCHES_AT_ONCE, type CostEstimate, type CostView, FUNDS_PARTS, stepsHeldBy, worstCaseOf } from "./cost.ts";
import { wantedBatchSeconds } from "./lengths.ts";
import type { ChainView, WorkView } from "./plan.ts";
import { planPrices } from "./prices.ts";
import { describeTimeLimit } from "./time-limit.ts";
import { budgetCeiling, budgetParts, FEW_TASKS, TIME_LIMIT, tasksAtLimit, unmeasuredBatchSize } from "./unmeasured.ts";

/** The time limit in multiples of the longest measured task: by default, and at least where the budget is small. */
const MARGIN = { usual: 10n, least: 2n } as const;
const START_SECONDS = 0.5;
/** Seconds that a batch should take, and the most that its time limits add up to: a dead worker holds it that long. */
const BATCH_SECONDS = { usual: 30, limit: 3_600 } as const;
/** That most where the limit is only a default, which few tasks come near. */
const UNMEASURED_BATCH_SECONDS = 12 * 3_600;
const BATCH_OUTPUT_BYTES = 64 * 2 ** 20;
/** Workers claim a batch only if its time limits, one after another, fit into the deadline with this much room. */
const DEADLINE = { factor: 1.5, seconds: 300 } as const;

/** The deadline has room to move a task's files at this many bytes a second: many workers may share one link. */
const TRANSFER_RATE = 2 * 2 ** 20;
const MOST_TRANSFER_SECONDS = 86_400;

interface TimedProgram extends Pick<ProgramTraits, "diskBytes" | "inputBytes"> {
  readonly stepsPerSecond: number;
  readonly resources: Resources;
}

const isComplete = (measured: Measurement | undefined): measured is Measurement => measured?.cut === false;

interface TimedOptions extends EstimateOptions {
  /** Wei up to which the default budget of a large, unmeasured job grows so that all its batches can run at once. */
  readonly ceiling: bigint | undefined;
}

/** The options with price, time limit, batch size, deadline and bond filled in. @throws ConunError `ARGUMENT_INVALID` */
export function timedOptions(
  options: EstimateOptions,
  { stepsPerSecond, resources, diskBytes = 0, inputBytes = 0 }: TimedProgram,
  work: Pick<WorkView, "taskCount" | "measured">,
  chain: ChainView,
): TimedOptions {
  const ordinary = chain.quote?.stepPrice ?? REFERENCE_PRICE;
  const stepPrice = options.price?.stepPrice ?? timedStepPrice(ordinary, resources, stepsPerSecond);
  const price = { ...options.price, stepPrice };
  const cost = { ...planPrices({ price }, chain.quote), replicas: 1, maxReplicas: 1, fee: chain.terms.requesterFee };
  const second = BigInt(stepsPerSecond);
  const isOpenEnded = work.measured === undefined && work.taskCount > FEW_TASKS;
  const mayBeShort = isOpenEnded && options.trial !== false;
  const affordable = chain.funds === undefined ? undefined : chain.funds / FUNDS_PARTS;
  const ceiling = isOpenEnded ? budgetCeiling(work.taskCount, second, cost, chain) : undefined;
  const available = options.budget ?? ceiling ?? affordable;
  // The suggested budget must give the plan of its estimate, whether it is passed on or left out.
  const isAmple = chain.isLab === true && available === ceiling;
  const parts = mayBeShort ? budgetParts(work.taskCount, isAmple) : tasksAtLimit(work.taskCount);
  const named = namedLimit(options, stepsPerSecond);
  const limitFor = (tasks: bigint): bigint => planLimit(work.measured, second, cost, available, tasks);
  const lenient = options.trialMayFail === true ? BigInt(TIME_LIMIT.lenient) * second : 0n;
  const steps = named ?? max(limitFor(parts), min(lenient, limitFor(tasksAtLimit(work.taskCount))));
  const seconds = Number(steps) / stepsPerSecond;
  const atOnce = mayBeShort
    ? max(tasksAtLimit(work.taskCount), BigInt(4 * (chain.members ?? 0)))
    : BATCHES_AT_ONCE.proofs;
  const held = available === undefined ? undefined : available / max(1n, atOnce * worstCaseOf(1n, steps, cost));
  const transferSeconds = (inputBytes + Math.max(0, diskBytes - DEFAULT_DISK_BYTES)) / TRANSFER_RATE;
  const mostSeconds = mayBeShort && named === undefined ? UNMEASURED_BATCH_SECONDS : BATCH_SECONDS.limit;
  const fitting = Math.min(
    mayBeShort ? unmeasuredBatchSize(work.taskCount, resources, chain) : measuredBatchSize(work, stepsPerSecond, chain),
    mostSeconds / (seconds + transferSeconds),
    Number(held ?? Number.POSITIVE_INFINITY),
  );
  const batchSize = options.batchSize ?? Math.max(1, Math.floor(fitting));
  const deadline = Math.ceil(DEADLINE.factor * batchSize * seconds) + DEADLINE.seconds;
  const transfers = Math.min(MOST_TRANSFER_SECONDS, Math.ceil(batchSize * transferSeconds));
  const { execute = deadline + transfers } = options.timeouts ?? {};
  if (execute < deadline) {
    const batch = `batches of ${batchSize} with a time limit of ${seconds} s a task`;
    throw failure("ARGUMENT_INVALID", `timeouts.execute: workers need ${deadline} s for ${batch}, not ${execute} s.`, {
      hint: "Leave the timeout out, or lower the time limit or the batch size.",
    });
  }
  return {
    ...options,
    ceiling,
    price,
    batchSize,
    limits: { ...options.limits, steps },
    timeouts: { ...options.timeouts, execute },
  };
}

/** The least bond that covers a missed deadline. Nothing else is slashed where results rest on trust in a pool. */
export const leastBond = ({ terms }: ChainView): bigint => max(1n, 10n * terms.expiryFloor) * UNIT;

/** The time limit that the requester has named, in steps. @throws ConunError `ARGUMENT_INVALID` */
function namedLimit({ limits: { steps, seconds } = {} }: EstimateOptions, perSecond: number): bigint | undefined {
  if (steps !== undefined || seconds === undefined) return steps;
  const most = Math.floor(Number(PROVABLE_STEPS) / perSecond);
  if (seconds > 0 && seconds <= most) return BigInt(Math.ceil(seconds * perSecond));
  throw failure("ARGUMENT_INVALID", `limits.seconds: ${seconds} is not above 0 and at most ${most}.`);
}

/** @param parts Tasks at the limit that the available wei should pay for. */
function planLimit(
  measured: Measurement | undefined,
  second: bigint,
  cost: CostView,
  available: bigint | undefined,
  parts: bigint,
): bigint {
  const least = max(BigInt(TIME_LIMIT.least) * second, MARGIN.least * (measured?.maxSteps ?? 0n));
  const wished = isComplete(measured) ? MARGIN.usual * measured.maxSteps : BigInt(TIME_LIMIT.unknown) * second;
  // `stepsHeldBy` counts two slots a task, of which one is paid.
  const held = available === undefined ? wished : stepsHeldBy(2n * available, parts, cost);
  return min(PROVABLE_STEPS, (max(least, min(wished, held)) / second) * second);
}

function measuredBatchSize(
  { taskCount, measured }: Pick<WorkView, "taskCount" | "measured">,
  stepsPerSecond: number,
  chain: ChainView,
): number {
  if (!isComplete(measured)) return 1;
  const { workers = LEAST_WORKERS, members = 0 } = chain;
  const output = Math.max(1, ...(measured.results ?? []).map((result) => result.output.length));
  return Math.min(
    Math.max(BATCH_SECONDS.usual, wantedBatchSeconds(chain)) /
      (START_SECONDS + Number(measured.meanSteps) / stepsPerSecond),
    BATCH_OUTPUT_BYTES / output,
    // Members that were idle of late may be offline, so they count half.
    taskCount / Math.max(LEAST_BATCHES, 4 * workers, 2 * members),
  );
}

/** A job's cost, with a suggested budget that also holds its spot checks and a redo of all its tasks. */
export function timedCost(
  spec: JobSpec,
  cost: CostEstimate,
  measured: Measurement | undefined,
  funds: bigint | undefined,
  ceiling: bigint | undefined,
): CostEstimate {
  const { worstCase, tiedUp } = cost;
  const known = measured === undefined ? 0n : cost.expected;
  const atOnce = isComplete(measured)
    ? min(batchCount(spec), BATCHES_AT_ONCE.proofs) + 2n
    : tasksAtLimit(Number(batchCount(spec)));
  const wished = (5n * known) / 2n + atOnce * worstCase;
  const usual = funds === undefined ? wished : min(wished, max(funds / FUNDS_PARTS, known + worstCase));
  const forAllAtOnce = min(ceiling ?? 0n, tiedUp + 2n * worstCase);
  return { ...cost, suggestedBudget: max(usual, forAllAtOnce) };
}

/** What an estimate cannot say of such a job, for the user. */
export function describeUnknown(spec: JobSpec, stepsPerSecond: number): string {
  const limit = describeTimeLimit(spec, stepsPerSecond);
  return `How long a task takes is unknown until a member has run one; you pay for the time used, up to the budget. ${limit}`;
}
