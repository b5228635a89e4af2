/** What a requester is told before paying, where gas or finality makes a job expensive or slow. */
import { CON, max, min } from "../../protocol/amounts.ts";
import { REFERENCE_PRICE } from "../../protocol/network-prices.ts";
import { batchCount } from "../../protocol/spec.ts";
import { pricePerHour } from "../../protocol/speeds.ts";
import { windowSeconds } from "../../protocol/windows.ts";
import type { Measurement, Segments } from "../local/measure.ts";
import type { EstimateOptions } from "../options.ts";
import { roundedUp } from "./budget.ts";
import { isConfirmable } from "./confirmable.ts";
import { estimateCost } from "./cost.ts";
import { expectedWindow } from "./judge.ts";
import type { ChainView } from "./plan.ts";
import { workersGasOf } from "./price-estimate.ts";
import { DEFAULT_UNCONFIRMED } from "./segment-limits.ts";
import { budgetWait, hasSlowFinality } from "./waiting.ts";
import type { Plan } from "./work.ts";

/** Why a job is expensive, slow or unprotected. `message` says it in English, with what to do. */
export type PlanNotice = { readonly message: string } & (
  | /** Workers' gas is this share of the cost, 0 to 1. */ { readonly kind: "gas"; readonly share: number }
  /** Results are final so many seconds after they arrive. */
  | { readonly kind: "finality"; readonly seconds: number }
  /** Batches wait for the finality of others, unless the budget is so many wei. */
  | { readonly kind: "budget"; readonly needed: bigint }
  /** A task that computes for a day is final after so many seconds. */
  | { readonly kind: "segments"; readonly seconds: number }
  /** The account has less than the wei of the native token that one challenge needs. */
  | { readonly kind: "challenge"; readonly needed: bigint }
);

const HOUR = 3_600;
const DAY = 86_400;
/** Gas is worth a notice from this share of the cost, if it would also buy so many seconds of a thread. */
const NOTABLE_GAS = { share: 1 / 3, seconds: 600n } as const;

const conText = (wei: bigint): string => `${Number((Number(wei) / Number(CON)).toPrecision(2))} CON`;
const timeText = (seconds: number): string =>
  seconds < 3 * DAY ? `${Math.round(seconds / HOUR)} h` : `${Math.round(seconds / DAY)} days`;
const boundOf = (measured: Measurement | undefined): string =>
  measured === undefined ? "up to" : measured.cut ? "at least" : "about";

/** @param plan With the whole budget, also that for later segments. */
export function noticesOf(
  options: EstimateOptions,
  plan: Plan,
  measured: Measurement | undefined,
  chain: ChainView,
): PlanNotice[] {
  const window = expectedWindow({ spec: plan.spec, measured });
  const notices = measured?.segments
    ? segmentNotices(options, plan, measured.segments, chain)
    : [
        gasNotice(options, plan, measured, chain),
        ...(hasSlowFinality(chain) ? [finalityNotice(window, measured), budgetNotice(plan, measured, chain)] : []),
      ];
  return notices.filter((notice) => notice !== undefined);
}

/** The share of gas in a cost, if it is worth a notice. */
function notableShare(gas: bigint, cost: bigint, { quote }: ChainView): number | undefined {
  const least = (pricePerHour(quote?.stepPrice ?? REFERENCE_PRICE) * NOTABLE_GAS.seconds) / BigInt(HOUR);
  const share = Number(gas) / Number(cost);
  return gas >= least && share >= NOTABLE_GAS.share ? share : undefined;
}

function gasNotice(
  options: EstimateOptions,
  { spec, cost }: Plan,
  measured: Measurement | undefined,
  chain: ChainView,
): PlanNotice | undefined {
  const gas = workersGasOf(options, spec, chain.quote);
  const share = notableShare(gas, cost.expected, chain);
  if (share === undefined) return undefined;
  const bound = measured === undefined ? "at least " : measured.cut ? "up to " : "";
  const remedy = batchCount(spec) === 1n ? "put more work into one job" : "give a larger batch size";
  const problem = `workers' gas is ${conText(gas)}, ${bound}${Math.round(100 * share)} % of this job's cost`;
  return { kind: "gas", share, message: `${problem}; each batch pays the same gas, so ${remedy}` };
}

function finalityNotice(seconds: number, measured: Measurement | undefined): PlanNotice {
  const problem = `on this chain, results are final ${boundOf(measured)} ${timeText(seconds)} after they arrive, and refunds wait as long`;
  return { kind: "finality", seconds, message: `${problem}; if you need final results sooner, use a private network` };
}

function budgetNotice(
  { spec, cost }: Plan,
  measured: Measurement | undefined,
  { now }: ChainView,
): PlanNotice | undefined {
  const { tiedUp, worstCase } = cost;
  const wait = budgetWait(spec, cost, measured);
  if (wait === 0) return undefined;
  const batches = batchCount(spec);
  const atOnce = spec.budget / worstCase;
  const late = now + wait >= spec.postingDeadline ? ", and never start unless the match timeout is longer" : "";
  const problem = `the budget holds ${atOnce} of ${batches} batches at once: the last ones wait ${boundOf(measured)} ${timeText(wait)} for others to be final${late}`;
  return { kind: "budget", needed: tiedUp, message: `${problem}; a budget of ${roundedUp(tiedUp)} CON avoids this` };
}

/** A task's length is unknown, so the figures are for one that computes for a day. */
function segmentNotices(
  options: EstimateOptions,
  { spec }: Plan,
  { seconds: length }: Segments,
  chain: ChainView,
): PlanNotice[] {
  const single = { ...spec, taskCount: 1n };
  const { expected, worstCase } = estimateCost(single, undefined, chain.terms);
  const { sample = false } = options.checkpoints || {};
  const copies = !sample && isConfirmable(spec) ? 2n : 1n;
  const count = Math.ceil(DAY / length);
  const jobs = copies * BigInt(count);
  const remedy = "split the work into tasks of under two minutes";
  const notices: PlanNotice[] = [];
  const share = notableShare(jobs * workersGasOf(options, single, chain.quote), jobs * expected, chain);
  if (share !== undefined) {
    const problem = `a day of one task costs about ${conText(jobs * expected)}, of which ${Math.round(100 * share)} % is workers' gas, plus your own gas for up to ${jobs} jobs`;
    notices.push({ kind: "gas", share, message: `${problem}; ${remedy}` });
  }
  if (!hasSlowFinality(chain)) return notices;
  const held = spec.budget / max(1n, copies * spec.taskCount * worstCase);
  const atOnce = Number(max(1n, min(BigInt(DEFAULT_UNCONFIRMED), held)));
  const window = windowSeconds(spec);
  const pause = Math.max(0, window - (atOnce - 1) * length);
  const seconds = Math.round(DAY + Math.floor((count - 1) / atOnce) * pause + window);
  const cause = atOnce < DEFAULT_UNCONFIRMED ? "this budget lets" : "a run lets";
  const problem = `a task that computes for a day takes about ${timeText(seconds)} on this chain: a segment is final after ${timeText(window)}, and ${cause} only ${atOnce} wait for that at once`;
  return [...notices, { kind: "segments", seconds, message: `${problem}; ${remedy}, or use a private network` }];
}
