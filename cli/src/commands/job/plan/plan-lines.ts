import { duration } from "@conun/cli-kit";
import { batchCount, type Estimate, NOBODY } from "@conun/sdk";
import type { Context } from "../../../globals.ts";
import { aboutCon, describeRates, type Reader, withWorth } from "../../../output/money.ts";
import { count, pairs, type Row } from "../../../output/output.ts";

/** Who reads this command's plan. */
export const readerOf = ({ config }: Pick<Context, "config">): Reader => ({
  language: new Intl.NumberFormat().resolvedOptions().locale,
  hasOwnRate: config.con_price !== undefined,
});

/** What a person wants to know before a job, in four lines: its price, when results come and are final, what may go wrong. */
export function planLines(estimate: Estimate, reader: Reader): string {
  return pairs([["price", describePrice(estimate, reader)], ...timeRows(estimate), ["risk", describeRisk(estimate)]]);
}

function describePrice({ expected, measured, price, spec }: Estimate, reader: Reader): string {
  const { perHour, rates, workersGas } = price;
  const how = measured === undefined ? "up to" : measured.cut ? "at least" : "about";
  const gas = workersGas === 0n ? "" : `, including ${aboutCon(workersGas)} for workers' gas`;
  // A job that pays by the task alone has no price by the hour.
  const hour = spec.maxStepPrice === 0n ? "" : `; per thread-hour ${withWorth(perHour, rates, reader)}`;
  return `${how} ${withWorth(expected, rates, reader)}${gas}${hour}; ${describeRates(rates, reader)}`;
}

/** When results come, and when they are final. @param staying Whether anybody has to stay for that. */
export function timeRows(plan: Pick<Estimate, "spec" | "measured">, staying = "you do not need to wait"): Row[] {
  const { challengeWindow, resolver } = plan.spec;
  const why = resolver === NOBODY ? "" : ": the challenge window lets a slow machine recompute and challenge it";
  return [
    ["when", describeTime(plan)],
    ["final", `${duration(challengeWindow)} after a result is revealed${why}; ${staying}`],
  ];
}

function describeTime({ measured, spec }: Pick<Estimate, "spec" | "measured">): string {
  const [tasks, batches] = [Number(spec.taskCount), batchCount(spec)];
  const shared = batches > 1n ? `, shared by up to ${batches} workers` : "";
  if (measured === undefined) return `${count(tasks, "task")}${shared}; results arrive as they are computed`;
  const timeOf = (some: number): string => {
    const seconds = measured.seconds * some;
    return `${measured.cut ? "more than " : ""}${seconds < 1 ? "a moment" : duration(seconds)}`;
  };
  const first = tasks === 1 ? "its result arrives" : batches > 1n ? "the first results arrive" : "results arrive";
  const after = `${timeOf(Math.min(tasks, spec.batchSize))} after a worker has the program`;
  return `${count(tasks, "task")}, ${timeOf(tasks)} on one thread${shared}; ${first} ${after}`;
}

function describeRisk({ spec, measured }: Estimate): string {
  const cap = spec.budget === 0n ? "its project pays" : `never more than the budget, ${aboutCon(spec.budget)}`;
  if (measured?.cut) return `a task did not finish locally; it may reach its step limit and still be paid; ${cap}`;
  if (spec.resolver !== NOBODY) return `results are spot-checked, so a rare wrong one may go undetected; ${cap}`;
  if (spec.replicas === 1) return `a single worker is trusted, and is paid even for a wrong result; ${cap}`;
  return `${spec.replicas} colluding workers can get a wrong result accepted; ${cap}`;
}
