import { referencePriceOf } from "@conun/sdk/protocol";
import type { JSX } from "preact";
import { duration, shortCon, wholeNumber } from "../../core/format.ts";
import { lastPrice } from "../../core/front/course.ts";
import { moneyOf } from "../../core/money.ts";
import { coreSeconds, pricePerCoreHour } from "../../core/speed.ts";
import { course } from "../../data/front.ts";
import { network } from "../../data/network.ts";
import { useQuery } from "../../data/query.ts";
import { now } from "../../parts/now.ts";
import { PriceWorth, worthText } from "../../parts/worth.tsx";
import { computeWords as t } from "../../text/compute.ts";
import { language } from "../../text/language.ts";

const HOURS = 24;
const DAY = 86_400;

/** What this computer would bring at most, by the last price that was paid, and how much work there is to be had. */
export function Yield(): JSX.Element {
  const known = useQuery("course", course).known.value.data;
  const paid = known && lastPrice(known);
  const stepPrice = paid ?? referencePriceOf(moneyOf(network()));
  const cores = navigator.hardwareConcurrency || 1;
  const day = pricePerCoreHour(stepPrice) * BigInt(cores * HOURS);
  const lately = known?.periods.filter(({ start }) => start + known.length > now.value - DAY);
  const sold = lately?.reduce((sum, { steps }) => sum + steps, 0n);
  const most = t.brings(wholeNumber(cores, language.value), shortCon(day, language.value), worthText(day));
  return (
    <>
      <p>
        {most} {paid === undefined ? t.byReference : t.byLastPrice}{" "}
        {sold === undefined ? null : sold === 0n ? t.noDemand : t.demand(duration(coreSeconds(sold), language.value))}
      </p>
      <PriceWorth stepPrice={stepPrice} />
    </>
  );
}
