import { count, hoursByDay, moneyText, pairs, roughCon, roughly, toNumber } from "@conun/cli-kit/internal";
import type { Advice } from "./advice.ts";
import { afterWhat, costRows } from "./cost-rows.ts";
import type { HeldBack } from "./held-back.ts";
import type { SimulatedWeek } from "./week.ts";

/** Reasons that are told, the best paid first. */
const REASONS = 3;

/** The answer in words, its picture, and what to do next. */
export function shortText(week: SimulatedWeek, { text, command }: Advice): string {
  const next = command === undefined ? text : `${text}\n  ${command}`;
  return [headline(week), ...(week.earned === 0n ? [] : [pictureOf(week)]), next].join("\n\n");
}

/** All of it. */
export function wholeText(week: SimulatedWeek, { text, command }: Advice): string {
  const { earned, results, costs, kept, prices, speed, market, heldBack, model } = week;
  if (market.results === 0) return shortText(week, { text, command });
  const { conPrice, currency } = prices;
  const worth = conPrice === undefined ? "" : `, worth ${moneyText(toNumber(kept) * conPrice, currency)}`;
  const drawn = speed.watts === undefined ? "" : `, ${roughly(speed.watts)} W more while it works`;
  const rows = pairs([
    ["earned", `${roughCon(earned)} with about ${count(Math.round(results), "result")}`],
    ...costRows(costs, prices),
    ["left", `${roughCon(kept)}${worth}`],
    ["workers", workersText(week)],
    [
      "machine",
      `${count(speed.cores, "task")} at a time, ${roughly(speed.stepsPerSecond / 1e9)} * 10^9 steps a second each${drawn}`,
    ],
  ]);
  return [
    headline(week),
    ...(earned === 0n ? [] : [pictureOf(week)]),
    rows,
    model.join(" "),
    ...(heldBack.length === 0 ? [] : [heldBackText(heldBack)]),
    command === undefined ? text : `${text}\n  ${command}`,
  ].join("\n\n");
}

function headline({ market, kept, costs }: SimulatedWeek): string {
  if (market.results === 0) return "In the last 7 days no worker of this market was paid for anything.";
  return `In the last 7 days this machine would have earned about ${roughCon(kept)} here, ${afterWhat(costs)}.`;
}

function pictureOf({ hours, to }: SimulatedWeek): string {
  const points = hours.filter(({ start }) => start <= to).map(({ start, kept }) => ({ start, amount: toNumber(kept) }));
  const most = Math.max(...points.map(({ amount }) => amount));
  return `${hoursByDay(points)}\nBy hour; a full block is ${roughly(most)} CON.`;
}

function workersText({ market }: SimulatedWeek): string {
  const { workers, median, most } = market;
  if (workers === 1) return `the only worker that was paid got ${roughCon(most)}, before its costs`;
  return `half of the ${workers} workers that were paid got ${roughCon(median)} or less, the best ${roughCon(most)}, before their costs`;
}

function heldBackText(reasons: readonly HeldBack[]): string {
  const told = reasons
    .slice(0, REASONS)
    .flatMap(({ reason, meaning, jobs, results, pay, example }) => [
      `  ${reason}: ${count(results, "result")} of ${count(jobs, "job")}, for which others got ${roughCon(pay)}`,
      `    ${meaning}`,
      `      ${example.job.slice(0, 12)}..  ${example.detail}`,
    ]);
  return ["What held this machine back most:", ...told].join("\n");
}
