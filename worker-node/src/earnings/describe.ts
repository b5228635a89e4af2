import { bar, blocks, dayText, HOUR_AXIS, moneyText, pairs, roughCon, toNumber } from "@conun/cli-kit/internal";
import { afterWhat, costRows } from "../simulate/cost-rows.ts";
import type { Prices } from "../simulate/costs.ts";
import type { Income, RecentEarnings } from "./recent.ts";

/** What was earned lately, in words and pictures. @param who What earned: `This machine`. */
export function recentText({ week, days, hours }: RecentEarnings, prices: Prices, who: string): string {
  const amounts = (some: readonly Income[]) => some.map(({ kept }) => toNumber(kept));
  if (days.every(({ earned }) => earned === 0n)) {
    return `${who} earned nothing in the last ${days.length} days; conun-worker why explains why.`;
  }
  const worth =
    prices.conPrice === undefined ? "" : `, worth ${moneyText(toNumber(week.kept) * prices.conPrice, prices.currency)}`;
  const most = Math.max(...amounts(days));
  const byDay = days.map(({ start, kept }) => {
    const amount = kept === 0n ? "·" : `${bar(toNumber(kept), most)} ${roughCon(kept)}`;
    return [dayText(start), amount] as const;
  });
  return [
    `${who} earned ${roughCon(week.kept)} in the last 7 days, ${afterWhat(week.costs)}${worth}.`,
    pairs(byDay),
    `By hour of the day:\n${blocks(amounts(hours), Math.max(...amounts(hours)))}\n${HOUR_AXIS}`,
    `Costs of the last 7 days:\n${pairs(costRows(week.costs, prices))}`,
  ].join("\n\n");
}
