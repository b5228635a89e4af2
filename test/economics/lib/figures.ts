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
      name: "tasks, and 10^9 steps of each",
      value: `${tasks.toLocaleString("en-US")}; ${digits(Number(taskSteps) / 1e9)}`,
    },
    { name: "pays for these; at the limit", value: `${con(price)}; ${con(mostPaid(job))}` },
    { name: "pays for an hour of a thread", value: con((price * STEPS_AN_HOUR) / work.honest.totalSteps) },
    {
      name: "gas and electricity take so much of a worker's pay",
      value: percent((costs * MILLION) / (costs + honest.profit)),
    },
    { name: "bond S", value: formatCon(spec.bond) },
    { name: "window, in hours", value: digits(spec.challengeWindow / 3600) },
    { name: "audits where nobody asks for any: no record; a full one", value: both(rates) },
    { name: "a lie is found with p, likewise", value: both(watched) },
    { name: "pledges n that pay best for a liar that is found", value: String(names) },
    { name: "price of gas", value: gwei(fee) },
    { name: "it may rise so many times in a game before an honest defender is out of pocket", value: digits(feeRise) },
    { name: "CON for a coin", value: conPerCoin.toLocaleString("en-US") },
    { name: "electricity for an hour of a thread", value: con((computing * STEPS_AN_HOUR) / 10n ** 9n) },
    { name: "stake of a coalition, whose audits find nothing", value: percent(coalition) },
  ];
}

/** What was assumed and measured on one chain, as the page of figures has it. */
export function tablesOf(courses: Courses, verdicts: Verdicts): readonly Table[] {
  const { dishonest, tried, honest, watchers, auditors, challenged, fleeced, paying } = verdicts;
  return [
    {
      section: "What is assumed",
      about: "S, p and n are those of [the formulas](economics.md#2-formulas).",
      title: "a batch",
      rows: factsOf(courses, verdicts),
    },
    {
      section: "Dishonest strategies",
      about: "On average over being found and not.",
      title: "strategy",
      rows: dishonest.map(({ name, expected }) => ({ name, value: con(expected) })),
    },
    {
      section: "Lies",
      about:
        "What each brings while it is not found; what it comes to when it is; the p below which it would pay; the S below which it would.",
      title: "lie",
      rows: dishonest.filter(({ breakEven }) => breakEven !== undefined).map(lie),
    },
    {
      section: "Together",
      about:
        "What requester, workers, sponsors and challengers may try together. Nobody else loses more than gas by it, but for an honest voter who is left without a quorum.",
      title: "attempt",
      remarks: "because",
      rows: tried.map(attempt),
    },
    {
      section: "Honesty",
      about: "What is left to whoever does as agreed.",
      title: "who is honest",
      rows: [honest, ...auditors, ...challenged].map(reward),
    },
    {
      section: "Watchers",
      about: "Those who look for the reward; behind it the price of gas at which nothing is left of it.",
      title: "a watcher finds a lie, and the liar",
      rows: [...watchers.map(challenge), ...fleeced.map(reward)],
    },
    {
      section: "What pays",
      about: "[Where it breaks](economics.md#3-where-it-breaks) says why.",
      title: "what pays",
      rows: paying.map(reward),
    },
  ];
}
