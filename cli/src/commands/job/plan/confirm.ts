import {
  coinName,
  confirm,
  describePrices,
  describeSource,
  describeStanding,
  roughAmount,
  roughCon,
} from "@conun/cli-kit/internal";
import { type Client, type Estimate, expectedWindow, type JobSpec, NOBODY } from "@conun/sdk";
import type { PastPrices, Provenance } from "@conun/sdk/internal";
import { readNames } from "@conun/sdk/internal/status";
import { firstSlots, ORDINARY_STEPS, speedOfPrice } from "@conun/sdk/protocol";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { labPlan } from "../../../lab/plan.ts";
import { wordsFor } from "../../../lab/words.ts";
import { aboutCon } from "../../../output/money.ts";
import { count, pairs, type Row } from "../../../output/output.ts";
import { guaranteeText } from "../results/guarantee.ts";
import { type Checking, planLines, readerOf } from "./plan-lines.ts";
import { type ProgramKind, poolPlan } from "./pool-plan.ts";
import {
  describeEmptiness,
  describeFailures,
  describeRefusal,
  describeSameness,
  describeSlowness,
} from "./warnings.ts";

/** What the market paid of late, or why that is not known. */
type Prices = (PastPrices & Provenance) | { readonly unknown: string };

/** What speaks against posting a job as it was planned. */
export function warningsOf(
  { measured, spec, guarantee }: Pick<Estimate, "measured" | "spec" | "guarantee">,
  client: Client,
): readonly string[] {
  const found = [
    describeFailures(measured),
    describeEmptiness(measured),
    describeSameness(measured),
    guarantee.kind === "pool" ? undefined : describeRefusal(spec, client),
    describeSlowness(measured),
  ];
  return found.filter((text) => text !== undefined);
}

const SOURCES = { named: "--step-price", median: "the network's median", reference: "the network's reference price" };

/** The plan with all that is behind it. @param prices What the market paid of late, if that is to be told, too. */
export async function describeEstimate(
  context: Context,
  estimate: Estimate & Checking & ProgramKind,
  client: Client,
  prices?: Prices,
  long?: string,
): Promise<string> {
  const { measured, spec, price } = estimate;
  const reader = readerOf(context);
  const names = await readNames(client, undefined);
  const trusted = poolPlan(estimate, names, spec.budget, price.rates, reader);
  const warnings = [...warningsOf(estimate, client), ...(estimate.notices ?? []).map(({ message }) => message)];
  if (wordsFor(context).isLab)
    return [(trusted === undefined && long) || labPlan(estimate, names), ...warnings].join("\n\n");
  if (trusted !== undefined) return [trusted, ...warnings].join("\n\n");
  const rows = pairs([
    ["tasks", `${estimate.tasks} in ${count(estimate.batches, "batch", "batches")}`],
    ["one task", measured === undefined ? "not measured" : describeMeasurement(measured)],
    ["expected cost", `${aboutCon(estimate.expected)}, including ${aboutCon(estimate.fees)} in fees`],
    ["priced by", `${describePricing(estimate)}; plus ${aboutCon(estimate.spec.taskFee)} per task`],
    [
      "reserved at most",
      `${aboutCon(estimate.tiedUp)} while all batches run; ${aboutCon(estimate.worstCase)} for one batch`,
    ],
    ["suggested budget", aboutCon(estimate.suggestedBudget)],
    ["guarantee", guaranteeText(estimate.guarantee, spec, names)],
    ["verified by", describeJudge(estimate)],
    ["a wrong result", describeOdds(estimate)],
    ["worker's stake", `${aboutCon(estimate.spec.bond)} per batch`],
    [
      "paid",
      // The trial of a long task says nothing about the window of a segment.
      long === undefined
        ? `${expectedWindow(estimate)} s after a batch's last result; to use results earlier, run job get --revealed and check them yourself`
        : undefined,
    ],
    ["gas to post", `${estimate.gas.units} (${roughAmount(estimate.gas.cost, "up")} ${coinName(client.deployment)})`],
    ...(prices === undefined ? [] : priceRows(estimate.spec.maxStepPrice, prices)),
  ]);
  const plan = long === undefined ? [planLines(estimate, reader), rows] : [long, `The first segments:\n${rows}`];
  return [...plan, ...warnings].join("\n\n");
}

function describePricing({ price, spec }: Estimate): string {
  const speed = speedOfPrice(spec.maxStepPrice);
  if (price.source === "named" || speed === Number(ORDINARY_STEPS)) return SOURCES[price.source];
  return `${SOURCES[price.source]} per thread-hour, at ${Number((speed / 1e9).toPrecision(2))} * 10^9 steps a second`;
}

function priceRows(own: bigint, prices: Prices): Row[] {
  if ("unknown" in prices) {
    return [
      ["step price", `${roughCon(own)} per 10^9 steps`],
      ["market pays", `unknown: ${prices.unknown}`],
    ];
  }
  return [
    ["step price", describeStanding(own, prices)],
    ["market pays", describePrices(prices)],
    ["prices from", describeSource(prices)],
  ];
}

function describeJudge({ spec, auditShare, odds }: Estimate): string {
  if (spec.resolver === NOBODY) return judgeOf(spec);
  const least = odds.foundBy.audit;
  const shares = least < auditShare ? `${percent(least)} to ${percent(auditShare)}` : percent(auditShare);
  return `${judgeOf(spec)}; ${auditShare === 0 ? "no audits" : `${shares} of batches audited, depending on the worker's record`}`;
}

export function judgeOf(spec: JobSpec): string {
  const { resolver, replicas } = spec;
  if (resolver !== NOBODY) return `fraud proofs, resolver ${resolver}`;
  if (replicas === 1) return "nobody: a single worker is trusted";
  const asked = firstSlots(spec);
  return `${replicas} equal results${asked === replicas ? "" : ` of ${asked} workers`}`;
}

/** What becomes of a result that one worker by itself gets wrong, and who can change that. */
function describeOdds({ spec, odds }: Estimate): string {
  if (spec.resolver === NOBODY) {
    const isOutvoted = odds.survives === 0;
    return isOutvoted ? "is outvoted, unless a majority colludes on it" : "is paid, even if a spot check finds it";
  }
  const found = `audits alone find ${percent(1 - odds.survives)} of wrong results`;
  return `is refuted by whoever recomputes it (your spot checks, a watcher or audit-job), for a share of the stake; ${found}`;
}

/** A share in percent, to two digits of what is missing to none or to all: 99.87 % is not 100 %. */
export function percent(share: number): string {
  const digits = (part: number): number => Number((part * 100).toPrecision(2));
  return `${share > 0.5 ? Number((100 - digits(1 - share)).toPrecision(12)) : digits(share)} %`;
}

function describeMeasurement({ tasks, meanSteps, maxSteps, seconds, cut }: NonNullable<Estimate["measured"]>): string {
  const most = maxSteps === meanSteps ? "" : `, ${maxSteps} at most`;
  const figures = `${meanSteps} steps${most}, ${seconds.toFixed(3)} s here`;
  return `${figures} (measured on ${count(tasks, "task")}${cut ? "; stopped early, so it may take more" : ""})`;
}

/**
 * Asks before money is spent.
 *
 * @param expected The answer of somebody who only presses return.
 * @throws CliError CONFIRMATION_MISSING without a terminal and without --yes, USAGE if the answer is no.
 */
export async function confirmSpending(context: Context, question: string, expected = true): Promise<void> {
  if (await askSpending(context, question, expected)) return;
  throw cliError("USAGE", "Not confirmed; nothing was sent.", { hint: "Run the command again to confirm." });
}

/** As {@link confirmSpending}, where no is an answer like yes. */
export async function askSpending(context: Context, question: string, expected: boolean): Promise<boolean> {
  if (context.yes) return true;
  if (process.stdin.isTTY !== true) throw cliError("CONFIRMATION_MISSING", `Not confirmed: ${question}`);
  return confirm(question, expected, { signal: context.signal });
}
