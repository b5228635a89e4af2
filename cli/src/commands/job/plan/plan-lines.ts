import { duration } from "@conun/cli-kit/internal";
import { batchCount, type Estimate, expectedWindow, NOBODY } from "@conun/sdk";
import type { Measurement, Rates } from "@conun/sdk/internal";
import { checksFor, extraAuditShare, mayBuyChecks } from "@conun/sdk/internal/request";
import { pricePerHour } from "@conun/sdk/protocol";
import type { Context } from "../../../globals.ts";
import { MARKET_WORDS } from "../../../lab/words.ts";
import { aboutCon, describeRates, type Reader, withWorth } from "../../../output/money.ts";
import { count, pairs, type Row } from "../../../output/output.ts";

/** From this length on, it matters that a worker spreads a batch over its threads. */
const LONG_BATCH_SECONDS = 600;

/** Who reads this command's plan. */
export const readerOf = ({ config }: Pick<Context, "config">): Reader => ({
  language: new Intl.NumberFormat().resolvedOptions().locale,
  hasOwnRate: config.con_price !== undefined,
});

/** The option `--check`, and the job's confidence. */
export type Checking = {
  readonly check?: number | undefined;
  readonly confidence?: number | undefined;
  readonly isCheckedLocally?: boolean;
  /** Whether the command stays, and challenges the wrong results that it finds. */
  readonly isChallenging?: boolean;
};
type Plan = Pick<Estimate, "spec" | "measured">;

/** The plan that is printed without `--verbose`. @param budget Wei that the job may cost at most. */
export function shortPlan(
  plan: Plan & Pick<Estimate, "expected"> & Checking,
  budget: bigint,
  rates: Rates,
  reader: Reader,
): string {
  const { spec, measured, expected } = plan;
  const hour = `${withWorth(pricePerHour(spec.maxStepPrice), rates, reader)} per thread-hour`;
  const cost = measured?.trial
    ? `not known yet: ${hour} that tasks use`
    : `${costBound(measured)} ${withWorth(expected, rates, reader)}`;
  const final = `final ${duration(expectedWindow(plan))} after they arrive${measured?.cut ? ", at the earliest" : ""}`;
  return pairs([
    ["tasks", describeTasks(plan)],
    ["cost", `${cost}; ${describeRates(rates, reader)}`],
    ["budget", describeBudget(plan, budget)],
    ["results", `${describeGuarantee(spec, plan)}; ${final}`],
    ...confidenceRows(plan),
  ]);
}

/** What the checks of the job's confidence cost. How many workers will take part is not known yet. */
export function confidenceRows(plan: Plan & Checking): Row[] {
  return [["checks", confidenceWork(plan)]];
}

export function confidenceWork(plan: Plan & Checking): string | undefined {
  const { spec, measured, check, confidence } = plan;
  const isLocal = plan.isCheckedLocally === true;
  if (confidence === undefined || check === 0) return undefined;
  if (check === 1) return "this machine recomputes every task";
  const goal = `for a confidence of ${confidence}`;
  const audited = isLocal ? 0 : extraAuditShare(spec);
  const percent = `${Math.round(100 * audited)} %`;
  if (audited === 1) return `${goal}, a second worker repeats every task, which is half of the cost`;
  if (audited > 0) return `${goal}, a second worker repeats ${percent} of the tasks; the cost includes that`;
  if (!isLocal && spec.replicas > 1) return `${goal}, the workers of each batch check each other`;
  const [tasks, checks] = [Number(spec.taskCount), checksFor(confidence)];
  const seconds = measured === undefined ? 0 : taskSecondsOf(measured) * Math.min(tasks, checks);
  const work = `${goal}, this machine recomputes ${tasks <= checks ? "every task" : `${checks} or more results of each worker`}`;
  if (seconds < 1 && !measured?.cut) return `${work}, at no cost`;
  const bought = !isLocal && mayBuyChecks(spec) ? ", or buys checks from the budget if it is too slow" : "";
  return `${work} (${costBound(measured)} ${duration(Math.max(1, seconds))} on one thread)${bought}`;
}

function describeBudget({ spec, measured }: Plan, budget: bigint): string {
  if (budget === 0n) return "its project pays";
  if (!measured?.trial) return `at most ${aboutCon(budget)}; the unspent part is refunded`;
  const limit = duration((taskSecondsOf(measured) * Number(spec.limits.steps)) / Number(measured.meanSteps));
  return `up to ${aboutCon(budget)} is reserved in case every task runs to its limit, about ${limit}; the unspent part is refunded`;
}

const taskSecondsOf = ({ timing, seconds }: Measurement): number => timing?.taskSeconds ?? seconds;

export function taskTimeText(measured: Measurement): string {
  const seconds = taskSecondsOf(measured);
  return seconds < 1 ? `${Number(seconds.toPrecision(1))} s` : duration(seconds);
}

/** What follows the time of tasks; empty if no start-up of a second or more was measured. */
export function startUpText({ timing }: Measurement): string {
  const seconds = timing?.startSeconds ?? 0;
  return seconds < 1 ? "" : `, after ${duration(seconds)} of start-up per worker`;
}

/** What replaces the plan's unknowns once its trial has ended. */
export function describeTrialEnd(measured: Measurement, expected: bigint, words = MARKET_WORDS): string {
  const bound = costBound(measured);
  const time = `measured: ${bound} ${taskTimeText(measured)} per task${startUpText(measured)}`;
  return words.isLab ? time : `${time}, so the job should cost ${bound} ${aboutCon(expected)}`;
}

/** Why a job is not posted while its trial runs. @param needed Wei that this would reserve. */
export function describeTrialWait(needed: bigint, hasBudget: boolean, words = MARKET_WORDS): string {
  const limit = hasBudget ? "its budget" : `half of your ${words.funds}`;
  return `measuring before posting: with tasks of unknown length, the job would reserve ${words.estimate(needed)}, more than ${limit}`;
}

export function describeTasks({ spec, measured }: Plan): string {
  const tasks = spec.taskCount.toLocaleString("en");
  if (measured === undefined) return tasks;
  if (measured.trial)
    return `${tasks}; a task takes at least ${duration(Math.max(1, Math.floor(taskSecondsOf(measured))))} (measuring continues)`;
  const seconds = taskSecondsOf(measured) * Number(spec.taskCount);
  if (seconds < 1 && !measured.cut) return `${tasks}, less than a second on one thread${startUpText(measured)}`;
  return `${tasks}, ${measured.cut ? "more than" : "about"} ${duration(seconds)} on one thread${startUpText(measured)}`;
}

export function describeGuarantee({ resolver, replicas }: Plan["spec"], { check, isChallenging }: Checking): string {
  if (resolver !== NOBODY && check !== 0 && isChallenging) return "spot-checked, and challenged if wrong";
  if (resolver !== NOBODY)
    return `${check === 0 ? "not spot-checked (--check 0), but" : "spot-checked and"} open to fraud proofs`;
  return replicas === 1 ? "a single worker is trusted" : `${replicas} workers must agree`;
}

export const costBound = (measured: Plan["measured"]): string =>
  measured === undefined ? "up to" : measured.cut ? "at least" : "about";

/** What a person wants to know before a job, in four lines: its price, when results come and are final, what may go wrong. */
export function planLines(estimate: Estimate & Checking, reader: Reader): string {
  return pairs([
    ["price", describePrice(estimate, reader)],
    ...timeRows(estimate),
    ...confidenceRows(estimate),
    ["risk", describeRisk(estimate)],
  ]);
}

function describePrice({ expected, measured, price, spec }: Estimate, reader: Reader): string {
  const { perHour, rates, workersGas } = price;
  const gas = workersGas === 0n ? "" : `, including ${aboutCon(workersGas)} for workers' gas`;
  // A job that pays by the task alone has no price by the hour.
  const hour = spec.maxStepPrice === 0n ? "" : `; per thread-hour ${withWorth(perHour, rates, reader)}`;
  return `${costBound(measured)} ${withWorth(expected, rates, reader)}${gas}${hour}; ${describeRates(rates, reader)}`;
}

/** When results come, and when they are final. @param staying Whether anybody has to stay for that. */
export function timeRows(plan: Pick<Estimate, "spec" | "measured">, staying = "you do not need to wait"): Row[] {
  const why =
    plan.spec.resolver === NOBODY ? "" : ": the challenge window lets another machine recompute and challenge it";
  const more = plan.measured?.trial ? "more than " : "";
  return [
    ["when", describeTime(plan)],
    ["final", `${more}${duration(expectedWindow(plan))} after a result is revealed${why}; ${staying}`],
  ];
}

function describeTime({ measured, spec }: Pick<Estimate, "spec" | "measured">): string {
  const [tasks, batches] = [Number(spec.taskCount), batchCount(spec)];
  const shared = batches > 1n ? `, shared by up to ${batches} workers` : "";
  if (measured === undefined) return `${count(tasks, "task")}${shared}; results arrive as they are computed`;
  const timeOf = (some: number, startSeconds = 0): string => {
    const seconds = startSeconds + taskSecondsOf(measured) * some;
    return `${measured.cut ? "more than " : ""}${seconds < 1 ? "a moment" : duration(seconds)}`;
  };
  const first = tasks === 1 ? "its result arrives" : batches > 1n ? "the first results arrive" : "results arrive";
  const after = `${timeOf(Math.min(tasks, spec.batchSize), measured.timing?.startSeconds)} after a worker has the program`;
  const others = taskSecondsOf(measured) * (Math.min(tasks, spec.batchSize) - 1);
  const sooner = others > LONG_BATCH_SECONDS ? ", or sooner if it has several threads" : "";
  return `${count(tasks, "task")}, ${timeOf(tasks)} on one thread${shared}; ${first} ${after}${sooner}`;
}

function describeRisk({ spec, measured, check, confidence }: Estimate & Checking): string {
  const cap = spec.budget === 0n ? "its project pays" : `never more than the budget, ${aboutCon(spec.budget)}`;
  if (measured?.trial) return `the tasks still run locally, and the job is cancelled if they fail or never end; ${cap}`;
  if (measured?.cut) return `a task did not finish locally; it may reach its step limit and still be paid; ${cap}`;
  if (spec.resolver !== NOBODY && check === 0) return `spot checks are off, so wrong results may go undetected; ${cap}`;
  if (spec.resolver !== NOBODY && confidence !== undefined)
    return `a worker that forges less than a tenth may go undetected; ${cap}`;
  if (spec.resolver !== NOBODY) return `results are spot-checked, so a rare wrong one may go undetected; ${cap}`;
  if (spec.replicas === 1) return `a single worker is trusted, and is paid even for a wrong result; ${cap}`;
  return `${spec.replicas} colluding workers can get a wrong result accepted; ${cap}`;
}
