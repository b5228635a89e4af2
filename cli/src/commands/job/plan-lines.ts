import { type Estimate, NOBODY } from "@conun/sdk";
import { duration } from "@conun/worker-node/cli";
import type { Context } from "../../globals.ts";
import { aboutCon, describeRates, type Reader, withWorth } from "../../output/money.ts";
import { count, pairs } from "../../output/output.ts";

/** Who reads this command's plan. */
export const readerOf = ({ config }: Pick<Context, "config">): Reader => ({
  language: new Intl.NumberFormat().resolvedOptions().locale,
  hasOwnRate: config.con_price !== undefined,
});

/** What a person wants to know before a job, in three lines: its price, when it is done, and what may go wrong. */
export function planLines(estimate: Estimate, reader: Reader): string {
  return pairs([
    ["price", describePrice(estimate, reader)],
    ["when", describeTime(estimate)],
    ["risk", describeRisk(estimate)],
  ]);
}

function describePrice({ expected, measured, price, spec }: Estimate, reader: Reader): string {
  const { perHour, rates, workersGas } = price;
  const how = measured === undefined ? "up to" : measured.cut ? "at least" : "about";
  const gas = workersGas === 0n ? "" : `, of it ${aboutCon(workersGas)} for workers' gas, which the work would not pay`;
  // A job that pays by the task alone has no price by the hour.
  const hour = spec.maxStepPrice === 0n ? "" : `; a thread's hour ${withWorth(perHour, rates, reader)}`;
  return `${how} ${withWorth(expected, rates, reader)}${gas}${hour}; ${describeRates(rates, reader)}`;
}

function describeTime({ tasks, batches, measured, spec }: Estimate): string {
  const seconds = (measured?.seconds ?? 0) * tasks;
  const length = `${measured?.cut ? "more than " : ""}${seconds < 1 ? "a moment" : duration(seconds)}`;
  const work = `${count(tasks, "task")}${measured === undefined ? "" : `, ${length} on one thread`}`;
  const shared = batches > 1n ? `, shared by up to ${batches} workers` : "";
  return `${work}${shared}; a result is final ${duration(spec.challengeWindow)} after it is there, time for anybody to check it: you need not stay`;
}

function describeRisk({ spec, measured }: Estimate): string {
  const cap = spec.budget === 0n ? "its project pays" : `never more than the budget, ${aboutCon(spec.budget)}`;
  if (measured?.cut) return `a task did not end here, and may use up its steps and be paid; ${cap}`;
  if (spec.resolver !== NOBODY) return `results are checked by samples, so a rare wrong one may stay; ${cap}`;
  if (spec.replicas === 1) return `one worker is believed, and a wrong result of it is paid; ${cap}`;
  return `${spec.replicas} workers who tell the same lie are believed; ${cap}`;
}
