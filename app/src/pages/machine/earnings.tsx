import type { JSX } from "preact";
import type { Earned } from "../../../../worker-node/src/page/machine-report.ts";
import { Facts } from "../../parts/page.tsx";
import { language } from "../../text/language.ts";
import { machineWords as t } from "../../text/machine.ts";
import { type Bar, Bars, roughly } from "./bars.tsx";
import { conText } from "./told.ts";

const DAY: Intl.DateTimeFormatOptions = { weekday: "short", day: "numeric", month: "short" };

function Picture({ title, bars }: { readonly title: string; readonly bars: readonly Bar[] }): JSX.Element {
  return (
    <figure>
      <figcaption>{title}</figcaption>
      <Bars of={bars} />
      <p class="ends" aria-hidden="true">
        <span>{bars[0]?.name}</span>
        <span>{bars.at(-1)?.name}</span>
      </p>
    </figure>
  );
}

/** What was earned lately: in all, by day and by hour of the day. */
export function Earnings({ of: { week, after, worth, days, hours } }: { readonly of: Earned }): JSX.Element {
  const costs = after.length === 0 ? "" : t.after(after.map((cost) => t[cost]).join(t.and));
  const money = worth === undefined ? "" : ` (${roughly(worth.amount)} ${worth.currency})`;
  const dayOf = (start: number): string => new Date(start * 1000).toLocaleDateString(language.value, DAY);
  return (
    <>
      <Facts of={[[`${t.week}${costs}`, `${conText(week)}${money}`]]} />
      <p class="note">{t.weekNote}</p>
      <div class="pictures">
        <Picture title={t.byDay} bars={days.map(({ start, con }) => ({ name: dayOf(start), con }))} />
        <Picture title={t.byHour} bars={hours.map((con, hour) => ({ name: `${hour}:00`, con }))} />
      </div>
    </>
  );
}
