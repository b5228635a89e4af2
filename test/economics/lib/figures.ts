import { formatCon } from "../../../sdk/src/protocol/amounts.ts";
import { ORDINARY_STEPS } from "../../../sdk/src/protocol/speeds.ts";
import type { Courses } from "./courses.ts";
import { earnedOf, MILLION, mostPaid } from "./formulas.ts";
import type { Row, Table } from "./table.ts";
import type { Failure, Reward, Verdict, Verdicts } from "./verdicts.ts";

const DIGITS = 3;
const STEPS_AN_HOUR = 3_600n * ORDINARY_STEPS;

/** CON with three digits. */
function con(wei: bigint): string {
  return digits(Number(wei) / 1e18);
}

/** Parts of a million as a percentage with three digits. */
const percent = (parts: bigint): string => `${digits(Number(parts) / 1e4)} %`;

const gwei = (wei: bigint): string => `${digits(Number(wei) / 1e9)} gwei`;

/** Three digits, and no more than six places. */
function digits(value: number): string {
  if (value === 0) return "0";
  const places = Math.max(0, Math.min(6, DIGITS - 1 - Math.floor(Math.log10(Math.abs(value)))));
  return Number(value.toFixed(places)).toLocaleString("en-US", { maximumFractionDigits: 6 });
}

const lie = ({ name, unseen = 0n, found, breakEven = 0n, leastBond }: Verdict): Row => ({
  name,
  value: [con(unseen), con(found), percent(breakEven), leastBond === undefined ? "-" : con(leastBond)].join("; "),
});

const attempt = ({ name, profit, because, refusal }: Failure): Row => ({
  name,
  value: con(profit),
  remark: refusal === undefined ? because : `${because}: \`${refusal}\``,
});

const reward = ({ name, profit }: Reward): Row => ({ name, value: con(profit) });

/** Profit, and the price of gas at which there is none. */
const challenge = ({ name, profit, dearest }: Reward): Row => ({
  name,
  value: dearest === undefined ? con(profit) : `${con(profit)}; ${gwei(dearest)}`,
});

function factsOf({ job, stage, rates }: Courses, { watched, names, feeRise, honest }: Verdicts): readonly Row[] {
  const { spec, work } = job;
  const { tasks, taskSteps, fee, conPerCoin, computing, coalition } = stage.assumptions;
  const { providerFee } = stage.parameters.terms;
  const price = job.priceOf(work.honest);
  const costs = earnedOf(price, providerFee) - honest.profit;
  const both = ({ fresh, recorded }: typeof rates) => [fresh, recorded].map(percent).join("; ");
  return [
    {
      name: "Tasks; billions of steps per task",
      value: `${tasks.toLocaleString("en-US")}; ${digits(Number(taskSteps) / 1e9)}`,
    },
    { name: "Payment for these steps; payment at the step limit", value: `${con(price)}; ${con(mostPaid(job))}` },
    { name: "Payment per thread-hour", value: con((price * STEPS_AN_HOUR) / work.honest.totalSteps) },
    {
      name: "Share of a worker's payment spent on gas and electricity",
      value: percent((costs * MILLION) / (costs + honest.profit)),
    },
    { name: "Bond S", value: formatCon(spec.bond) },
    { name: "Challenge window, in hours", value: digits(spec.challengeWindow / 3600) },
    {
      name: "Audit rate if the requester asks for none: worker without a track record; with a full one",
      value: both(rates),
    },
    { name: "Detection probability p: without a track record; with a full one", value: both(watched) },
    { name: "Number n of challenger commitments that is best for a detected worker", value: String(names) },
    { name: "Gas price", value: gwei(fee) },
    {
      name: "Factor by which the gas price can rise during a dispute before an honest worker loses money",
      value: digits(feeRise),
    },
    { name: "CON per native token", value: conPerCoin.toLocaleString("en-US") },
    { name: "Electricity per thread-hour", value: con((computing * STEPS_AN_HOUR) / 10n ** 9n) },
    { name: "Stake held by a coalition whose audits report nothing", value: percent(coalition) },
  ];
}

/** What was assumed and measured on one chain, as the page of figures has it. */
export function tablesOf(courses: Courses, verdicts: Verdicts): readonly Table[] {
  const { dishonest, tried, honest, watchers, auditors, challenged, fleeced, paying } = verdicts;
  return [
    {
      section: "Assumptions",
      about: "S, p and n are defined in [economics](economics.md).",
      title: "Per batch",
      rows: factsOf(courses, verdicts),
    },
    {
      section: "Dishonest strategies",
      about: "The expected profit of each strategy, averaged over being detected and not.",
      title: "Strategy",
      rows: dishonest.map(({ name, expected }) => ({ name, value: con(expected) })),
    },
    {
      section: "Wrong results",
      about:
        "Each cell has four values: the profit if undetected; the profit if detected; the detection probability p below which the strategy would pay; and the bond S below which it would pay.",
      title: "Strategy",
      rows: dishonest.filter(({ breakEven }) => breakEven !== undefined).map(lie),
    },
    {
      section: "Collusion",
      about:
        "The combined profit of a colluding requester, workers, sponsors and challengers. No one else loses more than gas, except an honest voter who is left without a quorum.",
      title: "Attempt",
      remarks: "Why it fails",
      rows: tried.map(attempt),
    },
    {
      section: "Honest participants",
      about: "The profit of participants who follow the protocol.",
      title: "Participant",
      rows: [honest, ...auditors, ...challenged].map(reward),
    },
    {
      section: "Watchers",
      about:
        "The profit of a watcher who detects a wrong result, by what the dishonest worker does. The second value is the gas price at which that profit falls to zero.",
      title: "The dishonest worker",
      rows: [...watchers.map(challenge), ...fleeced.map(reward)],
    },
    {
      section: "Strategies that still pay",
      about: "These are accepted limits. The [trust model](../concepts/trust-model.md) explains them.",
      title: "Strategy",
      rows: paying.map(reward),
    },
  ];
}
