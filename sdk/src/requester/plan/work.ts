import type { Client } from "../../client/client.ts";
import { roundSteps } from "../../private/spec.ts";
import { max, min } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import { isProvable } from "../../protocol/slots.ts";
import { guaranteeOf } from "../../runtimes/guarantee.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { Measurement } from "../local/measure.ts";
import { blocksPage, runtimeOf } from "../local/runtime.ts";
import type { EstimateOptions, MapOptions } from "../options.ts";
import { isLocalConfidence } from "../verify/confidence.ts";
import { auditedJob, plannedConfidence, wantsAudits } from "./audits.ts";
import { LEAST_BATCHES } from "./batching.ts";
import { fundsOf } from "./chain-view.ts";
import { type CostEstimate, estimateCost, little } from "./cost.ts";
import { withDateCheck } from "./date-check.ts";
import { affordsEarly, allowsEarly } from "./early.ts";
import { Measuring } from "./measuring.ts";
import { type ChainView, isSponsored, planJob, stepCeiling, type WorkView } from "./plan.ts";
import { followsMeasurement } from "./prices.ts";
import type { LoadedProgram } from "./program.ts";
import { allowsSegments, resumableOf, SegmentMeasuring } from "./segments.ts";
import { SpeedMeter, withinBudget } from "./speed.ts";
import { timedCost, timedOptions } from "./timed.ts";
import { budgetWait, deadlineAfter, hasSlowFinality } from "./waiting.ts";
import { stakedOwners, workersAtWork } from "./workers-at-work.ts";

/** The program that a job runs: the resumable one if its tasks were found to need checkpoints. */
export async function plannedProgram(
  program: LoadedProgram,
  measured: Measurement | undefined,
): Promise<LoadedProgram> {
  return measured?.segments === undefined ? program : resumableOf(program);
}

/** What decides whether a job is posted while its trial runs; undefined if it never is. */
export function earlyRule(
  client: Client,
  options: EstimateOptions,
  chain: ChainView,
  taskCount: number,
): ((soFar: Measurement) => Promise<boolean>) | undefined {
  if (!allowsEarly(options, chain)) return undefined;
  return async (soFar) => affordsEarly(options, taskCount, soFar, chain, (await fundsOf(client, options)) ?? 0n);
}

/** What runs tasks of a job here, unless that was done before. */
export function measuringFor(
  client: Client,
  program: LoadedProgram,
  options: EstimateOptions,
  chain: ChainView,
  requireKey?: () => Promise<void>,
): Pick<Measuring, "first" | "largest" | "stop"> {
  const { measured } = options;
  if (measured !== undefined) {
    return { first: async () => measured, largest: async () => measured, stop: () => measured.trial?.stop() };
  }
  const runtime = runtimeOf(client);
  const meter =
    followsMeasurement(options) && !blocksPage(runtime) ? new SpeedMeter(runtime, options.signal) : undefined;
  const measuring = allowsSegments(options, chain)
    ? new SegmentMeasuring(program, options, meter ?? runtime, chain, requireKey)
    : new Measuring(program, options, meter ?? runtime);
  return withDateCheck(meter?.around(measuring) ?? measuring, program, options, runtime);
}

/** Whether tasks of a job that run out of steps may be posted again. A contract that is called back expects one job. */
export function mayRepost(options: EstimateOptions, spec: JobSpec): boolean {
  const isWanted = options.repost !== false && options.limits?.steps === undefined;
  return isWanted && !isSponsored(spec) && spec.callback === NOBODY && spec.limits.steps < stepCeiling(options);
}

export interface Plan {
  readonly spec: JobSpec;
  readonly cost: CostEstimate;
}

type Work = WorkView & { readonly traits: ProgramTraits };
type Identity = Parameters<typeof planJob>[3];

/** A job and its cost, for the workers that there are and the money that the account has; estimated and posted alike. */
export async function planWork(
  client: Client,
  options: EstimateOptions,
  work: Work,
  chain: ChainView,
  identity: Identity,
): Promise<Plan> {
  // Containers get batches by the number of workers only if their tasks were measured.
  const isUnmeasured = work.traits.stepsPerSecond !== undefined && work.measured === undefined;
  const hasChoice = options.batchSize === undefined && work.taskCount > LEAST_BATCHES && !isUnmeasured;
  const [workers, funds] = await Promise.all([
    hasChoice ? workersAtWork(client, options.signal) : undefined,
    fundsOf(client, options),
  ]);
  const view = { ...chain, workers, funds };
  const plan = planWithCost(options, work, view, identity);
  if (!(await mayNeedAudits(client, options, work, plan.spec))) return plan;
  const owners = chain.members ?? (await stakedOwners(client, plan.spec, options.signal)) ?? workers;
  return planWithCost(options, work, { ...view, owners }, identity);
}

/** Whether the confidence of a job could depend on its audits. Replicas are a second opinion already. */
async function mayNeedAudits(client: Client, options: EstimateOptions, work: Work, spec: JobSpec): Promise<boolean> {
  const isOpen = options.auditRate === undefined && options.checkedBy !== "requester";
  if (!isOpen || isLocalConfidence(options.confidence) || !isProvable(spec) || spec.replicas > 1) return false;
  if (!wantsAudits(auditedJob(options, work, spec.maxStepPrice, Number.POSITIVE_INFINITY))) return false;
  const job = { spec, measured: work.measured, guarantee: guaranteeOf(spec, work.traits) };
  return (await plannedConfidence(client, options, job)) !== undefined;
}

/** The pure part of {@link planWork}. */
export function planWithCost(options: EstimateOptions, work: Work, chain: ChainView, identity: Identity): Plan {
  const { spec, cost } = planWithBudget(options, work, chain, identity);
  if (options.timeouts?.match !== undefined || !hasSlowFinality(chain)) return { spec, cost };
  const postingDeadline = deadlineAfter(budgetWait(spec, cost, work.measured), spec, chain);
  return { spec: { ...spec, postingDeadline }, cost };
}

function planWithBudget(options: EstimateOptions, exact: Work, chain: ChainView, identity: Identity): Plan {
  const work = { ...exact, measured: billedMeasurement(options, exact.measured) };
  const { stepsPerSecond } = work.traits;
  const { funds } = chain;
  if (stepsPerSecond !== undefined) {
    const { ceiling, ...timed } = timedOptions(options, { ...work.traits, stepsPerSecond }, work, chain);
    const plan = planJob(timed, work, chain, identity);
    const cost = timedCost(plan, estimateCost(plan, work.measured, chain.terms), work.measured, funds, ceiling);
    return { spec: { ...plan, budget: options.budget ?? cost.suggestedBudget }, cost };
  }
  const planOf = (measured: Measurement | undefined) => planJob(options, { ...work, measured }, chain, identity);
  const suffices = (measured: Measurement): boolean => {
    const { tiedUp, expected, worstCase } = estimateCost(planOf(measured), measured, chain.terms);
    return (options.budget ?? tiedUp) >= min(tiedUp, expected + worstCase);
  };
  const plan = planOf(work.measured && withinBudget(work.measured, suffices));
  const own = estimateCost(plan, work.measured, chain.terms, funds);
  const isSure = work.measured !== undefined && work.measured.tasks >= work.taskCount;
  const longest = { ...plan, taskCount: 1n, limits: { ...plan.limits, steps: stepCeiling(options) } };
  // Room for posting one task again, however long it turns out to be.
  const spare =
    !isSure && mayRepost(options, { ...plan, budget: options.budget ?? own.suggestedBudget })
      ? estimateCost(longest, undefined, chain.terms).worstCase
      : 0n;
  const room = max(0n, little(own.expected, funds) - own.suggestedBudget);
  const cost = { ...own, suggestedBudget: own.suggestedBudget + min(spare, room) };
  return { spec: { ...plan, budget: options.budget ?? cost.suggestedBudget }, cost };
}

/** A measurement as the job is billed. Rounding also keeps the exact steps of a private job out of its step limit. */
function billedMeasurement(options: MapOptions, measured: Measurement | undefined): Measurement | undefined {
  if (options.private !== true || measured === undefined) return measured;
  return { ...measured, maxSteps: roundSteps(measured.maxSteps), meanSteps: roundSteps(measured.meanSteps) };
}
