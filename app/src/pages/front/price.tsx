import type { Course } from "@conun/sdk/internal";
import type { JSX } from "preact";
import { duration, fullTime, shortCon } from "../../core/format.ts";
import { lastPrice } from "../../core/front/course.ts";
import { coreSeconds, pricePerCoreHour } from "../../core/speed.ts";
import { Con } from "../../parts/amount.tsx";
import { When } from "../../parts/time.tsx";
import { frontWords as t } from "../../text/front.ts";
import { language } from "../../text/language.ts";

const HEIGHT = 100;
/** Part of the height that the highest value takes. */
const HIGHEST = 0.88;

/** Heights beside the highest of all, from 0 to 1. */
function heights(values: readonly (bigint | undefined)[]): readonly (number | undefined)[] {
  const most = Math.max(1, ...values.map((value) => Number(value ?? 0n)));
  return values.map((value) => (value === undefined ? undefined : Number(value) / most));
}

/** A line that stays where it was while nothing is sold. */
function lineOf(prices: readonly (number | undefined)[]): string {
  let path = "";
  for (const [at, price] of prices.entries()) {
    if (price !== undefined) {
      const y = HEIGHT * (1 - HIGHEST * price);
      path += `${path === "" ? "M" : "L"}${at} ${y}H${at + 1}`;
    } else if (path !== "") path += `H${at + 1}`;
  }
  return path;
}

/** What an hour of a core costs now, and how the price and the work that was done went. */
export function Price({ course }: { readonly course: Course }): JSX.Element {
  const { periods, length } = course;
  const price = lastPrice(course);
  if (price === undefined) return <p class="note">{t.noPrice}</p>;
  const perHour = pricePerCoreHour(price);
  const work = duration(coreSeconds(periods.reduce((sum, { steps }) => sum + steps, 0n)), language.value);
  const box = `0 0 ${periods.length} ${HEIGHT}`;
  const start = periods[0]?.start ?? 0;
  return (
    <div class="price">
      <p>
        <strong>
          <Con wei={perHour} />
        </strong>{" "}
        {t.perHour}
      </p>
      <div role="img" aria-label={t.chart(shortCon(perHour, language.value), work)}>
        <span class="label">{t.chartPrice}</span>
        <svg class="prices" viewBox={box} preserveAspectRatio="none" aria-hidden="true">
          <path d={lineOf(heights(periods.map((one) => one.price)))} vector-effect="non-scaling-stroke" />
        </svg>
        <span class="label">{t.chartWork}</span>
        <svg class="work" viewBox={box} preserveAspectRatio="none" aria-hidden="true">
          {heights(periods.map(({ steps }) => steps)).map((height = 0, at) => (
            <rect
              key={periods[at]?.start}
              x={at + 0.08}
              width="0.84"
              y={HEIGHT * (1 - height)}
              height={HEIGHT * height}
            >
              <title>
                {`${fullTime(periods[at]?.start ?? 0, language.value)} (${duration(length, language.value)}): ${duration(coreSeconds(periods[at]?.steps ?? 0n), language.value)}`}
              </title>
            </rect>
          ))}
        </svg>
      </div>
      <p class="ends">
        <When time={start} />
        <span>{t.now}</span>
      </p>
    </div>
  );
}
