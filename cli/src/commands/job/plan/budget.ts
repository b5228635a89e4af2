import {
  checkBalance,
  type Estimate,
  type EstimateOptions,
  guaranteeOf,
  type LoadedProgram,
  type PreparedJob,
  requirePrepaid,
  type TaskInputs,
} from "@conun/sdk";
import type { Measurement, MeasuringProgress } from "@conun/sdk/internal";
import { isLocalConfidence, plannedConfidence } from "@conun/sdk/internal/request";
import { readNames } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { ratesOf } from "@conun/sdk/protocol";
import type { Context } from "../../../globals.ts";
import { labPlan } from "../../../lab/plan.ts";
import { wordsFor } from "../../../lab/words.ts";
import { pairs } from "../../../output/output.ts";
import type { InputRows } from "../inputs/reading.ts";
import { checkedBy, estimateOptions, type JobOptions, type WaitingOptions } from "../options.ts";
import { withInputNumbers } from "../record/task-numbers.ts";
import { originsOf } from "../results/origins.ts";
import { topUpFailure } from "../submit/top-up.ts";
import { describeShortfall } from "../track/short.ts";
import { askSpending, confirmSpending, describeEstimate, warningsOf } from "./confirm.ts";
import { doneHere, doneHereText, type OwnResult } from "./done-here.ts";
import { longPlan } from "./long-plan.ts";
import { mayFail } from "./may-fail.ts";
import { showMeasuring } from "./measuring.ts";
import {
  confidenceRows,
  describeTrialEnd,
  describeTrialWait,
  planLines,
  readerOf,
  shortPlan,
  timeRows,
} from "./plan-lines.ts";
import { poolPlan } from "./pool-plan.ts";
import { showPreparing } from "./preparing.ts";
import { isCoveredByQuota } from "./quota.ts";
import {
  describeEmptiness,
  describeFailures,
  describeHurry,
  describeNoCheckpoints,
  describeRefusal,
  describeSameness,
  describeSlowness,
  requireAble,
  stopsAtDifference,
} from "./warnings.ts";

export interface Agreed
  extends Pick<
    EstimateOptions,
    "postEarly" | "trial" | "trialMayFail" | "onTrialAwaited" | "onTrialEnded" | "onTopUpError" | "onCheckpointsRefused"
  > {
  readonly budget: bigint;
  /** What the estimate found: no task is run here twice. */
  readonly measured?: Measurement | undefined;
  /** Where nobody has seen an estimate, these warn of tasks that fail here, and of what workers leave alone. */
  readonly onMeasured?: (measured: Measurement) => void;
  readonly onMeasuring?: (progress: MeasuringProgress) => void;
  readonly onPlanned?: (prepared: PreparedJob) => Promise<void>;
}

/** What a command knows of its job beside the inputs. */
export interface Known extends Pick<EstimateOptions, "onWarning"> {
  readonly taskCount?: number;
  /** Further tasks, whose results are reused. Undefined unless the results folder has a record. */
  readonly reused?: number | undefined;
  readonly rows?: InputRows | undefined;
  /** The numbers by which the user knows the tasks, if the job runs only some inputs. */
  readonly indexes?: readonly number[] | undefined;
  /** Whether the command stays with the job, which may then be posted while trial tasks still run. */
  readonly mayPostEarly?: boolean | undefined;
  /** Gets the results where measuring has computed them all, and the answer is no. */
  readonly takeOwn?: ((results: readonly OwnResult[]) => Promise<void>) | undefined;
}

/**
 * Estimates a job and asks whether it is to be posted.
 *
 * @returns Undefined if it was a dry run, or `takeOwn` has the results.
 */
export async function agreeOnBudget(
  context: Context,
  conun: Conun,
  program: LoadedProgram,
  inputs: () => TaskInputs,
  options: JobOptions &
    Pick<WaitingOptions, "check" | "maxCoins"> & {
      readonly wait?: boolean | undefined;
      readonly stream?: boolean;
      readonly native?: boolean | undefined;
    },
  { taskCount, reused, rows, indexes, takeOwn, onWarning, mayPostEarly = false }: Known,
): Promise<Agreed | undefined> {
  const { client } = conun;
  const words = wordsFor(context);
  const { isDeterministic, stepsPerSecond } = program.traits;
  const numbered = (measured: Measurement | undefined) => withInputNumbers(measured, indexes);
  const warn = (text: string | undefined) => text !== undefined && context.out.note(`warning: ${text}`);
  warn(describeHurry(options.matchTimeout));
  const trialMayFail = mayFail(options, reused);
  const isUnseen = context.yes && !trialMayFail;
  const warnOfResults = (measured: Measurement | undefined): void => {
    for (const text of [describeEmptiness(measured), describeSameness(measured)]) warn(text);
  };
  const early = {
    postEarly: mayPostEarly && !context.dryRun && (options.budget === undefined ? "starter" : "whole"),
    // Python's executor always allows failures. Without `trial`, each of its calls would be a batch.
    trial: options.allowFailures !== true || (options.stream === true && options.native === true),
    trialMayFail,
    onTrialAwaited: (needed) =>
      context.out.note(describeTrialWait(needed, options.budget !== undefined, words), "status"),
    onTrialEnded: (measured, expected) => {
      requireAble(numbered(measured), isUnseen, "posted");
      context.out.note(describeTrialEnd(measured, expected, words), "plan");
      warn(describeFailures(numbered(measured)));
      warnOfResults(measured);
      warn(describeSlowness(measured));
    },
    onTopUpError: (error) => warn(topUpFailure(error)),
    onCheckpointsRefused: (error) => warn(describeNoCheckpoints(error, words)),
  } satisfies Partial<Agreed>;
  const isChallenging = options.wait !== false && options.maxCoins !== 0n;
  const money = () => [ratesOf(client.chainId, client.money), readerOf(context)] as const;
  const short = (plan: Parameters<typeof shortPlan>[0], budget: bigint): string =>
    shortPlan({ ...plan, isChallenging }, budget, ...money());
  if (options.budget !== undefined && !context.dryRun && context.yes) {
    return {
      ...early,
      budget: options.budget,
      onMeasuring: showMeasuring(context, mayPostEarly, options),
      onMeasured: (measured) => {
        requireAble(numbered(measured), isUnseen);
        warn(describeFailures(numbered(measured)));
      },
      onPlanned: async (prepared) => {
        const { spec, measured, cost, runBudget = 0n } = prepared;
        const guarantee = guaranteeOf(spec, { ...program.traits, isPrivate: options.private });
        const plan = {
          spec,
          measured,
          expected: cost.expected,
          check: options.check,
          confidence: await plannedConfidence(client, options, { spec, measured, guarantee }),
          isCheckedLocally: isLocalConfidence(options.confidence),
          isDeterministic,
        };
        const budget = spec.budget + runBudget;
        const usual = context.verbose ? pairs([...timeRows(plan), ...confidenceRows(plan)]) : short(plan, budget);
        const names = await readNames(client, context.signal);
        const trusted = poolPlan({ ...prepared, ...plan }, names, budget, ...money());
        const long = trusted === undefined ? await longPlan(context, conun, plan, budget, options) : undefined;
        const whole = { ...prepared, ...plan, guarantee };
        context.out.note(long ?? (words.isLab ? labPlan(whole, names) : (trusted ?? usual)), "plan");
        warnOfResults(measured);
        if (trusted === undefined) warn(describeRefusal(spec, client));
        warn(describeSlowness(measured));
        warn(describeShortfall(spec, cost, measured, words));
      },
    };
  }
  const { signal } = context;
  const asked = { ...estimateOptions(options), checkedBy: checkedBy(options), taskCount, onWarning, ...early };
  const estimate = await estimateTold(context, conun, program, inputs(), asked);
  const budget = options.budget ?? estimate.suggestedBudget;
  // With a key the job may be posted, and paid, already.
  const require = options.prepaid ? requirePrepaid : checkBalance;
  if (options.key === undefined) await require(client, budget, signal);
  const shown = { ...estimate, check: options.check, isDeterministic, stepsPerSecond };
  const names = await readNames(client, context.signal);
  const trusted = poolPlan(shown, names, budget, ...money());
  const shortfall = describeShortfall(estimate.spec, estimate, estimate.measured, words);
  const long = await longPlan(context, conun, estimate, budget, options);
  if (context.dryRun) {
    warn(shortfall);
    const text = await describeEstimate(context, shown, client, undefined, long);
    const value = { ok: true, dryRun: true, budget, reused, estimate: withoutOutputs(estimate) };
    context.out.result(value, `${text}\nnothing was sent (--dry-run)`);
    return undefined;
  }
  const warnings = warningsOf({ ...estimate, measured: numbered(estimate.measured) }, client);
  const usual = trusted ?? long ?? (context.verbose ? planLines(shown, readerOf(context)) : short(shown, budget));
  const plan = words.isLab && usual !== long ? labPlan(shown, names) : usual;
  // The plan's warnings would repeat the refusal.
  if (!stopsAtDifference(estimate.measured, isUnseen)) context.out.note([plan, ...warnings].join("\n\n"), "plan");
  const failed = estimate.measured?.failures?.slice(0, 1).map(({ task }) => task) ?? [];
  for (const [task, origin] of rows ? await originsOf(rows, failed) : [])
    context.out.note(`task ${indexes?.[task] ?? task} is ${origin}`);
  requireAble(numbered(estimate.measured), isUnseen);
  warn(shortfall);
  for (const { message } of estimate.notices ?? []) onWarning?.(message);
  const isSound = warnings.length === 0;
  if (!isSound && context.yes) context.out.note("warning: posting anyway (--yes)");
  const all = isSound ? "" : " anyway";
  const amount = options.budget === undefined ? `up to ${words.estimate(budget)}` : words.exact(budget);
  const question = `Post this job${all} with a budget of ${amount}? (--dry-run shows details)`;
  const agreed = { ...early, budget, measured: estimate.measured };
  const own = doneHere(estimate);
  const canChoose = own !== undefined && takeOwn !== undefined && process.stdin.isTTY === true;
  if (isSound && !context.yes && !canChoose && (await isCoveredByQuota(client, signal))) return agreed;
  if (own === undefined || takeOwn === undefined) {
    await confirmSpending(context, question, isSound);
    return agreed;
  }
  context.out.note(doneHereText(estimate, !context.yes && process.stdin.isTTY === true));
  if (await askSpending(context, question, isSound)) return agreed;
  await takeOwn(own);
  return undefined;
}

/** Estimates a job, and says what is waited for. Throws as `conun.estimate`. */
export async function estimateTold(
  context: Context,
  conun: Conun,
  program: LoadedProgram,
  inputs: TaskInputs,
  options: EstimateOptions,
): Promise<Estimate> {
  using shown = showPreparing(context.out, program);
  shown.measuring();
  return await conun.estimate(program, inputs, {
    ...options,
    onMeasuring: showMeasuring(context, Boolean(options.postEarly), options),
    signal: context.signal,
  });
}

/** An estimate as programs get it: outputs may have megabytes. */
export function withoutOutputs(estimate: Estimate): Estimate {
  if (estimate.measured === undefined) return estimate;
  const { results: _, ...measured } = estimate.measured;
  return { ...estimate, measured };
}
