import { useSignal } from "@preact/signals";
import type { JSX, TargetedPointerEvent } from "preact";
import { useMemo } from "preact/hooks";
import { type Band, bandsOf, type Holding, timesBetween, yearsBetween } from "../../core/economy/supply.ts";
import { capital } from "../../core/events/sentence.ts";
import { day, percent, shortNumber, toNumber } from "../../core/format.ts";
import type { Supply as Known } from "../../data/economy/supply.ts";
import { Con } from "../../parts/amount.tsx";
import { economy as t } from "../../text/economy/economy.ts";
import { language } from "../../text/language.ts";
import "./economy.css";
import "./supply.css";

/** Bands below this part of the whole are too thin for their name. */
const THINNEST = 0.045;
/** And below this one on a phone. */
const THIN = 0.065;
/** The picture goes on a little after the last day, so that one sees where it ends. */
const AFTER = 1.04;
const MONTH = 2_592_000;

/** All CON in one picture over time, with a table that says the same for the chosen day. */
export function Supply({ of: { all, holdings, now, sale } }: { readonly of: Known }): JSX.Element {
  const end = Math.max(now + 12 * MONTH, ...holdings.map(({ calendar }) => calendar?.end ?? 0));
  const until = Math.round(now + (end - now) * AFTER);
  const chosen = useSignal(now);
  const jumps = holdings.flatMap(({ calendar }) => (calendar === undefined ? [] : jumpsOf(calendar)));
  const times = useMemo(() => timesBetween(now, until, jumps), [now, until]);
  const bands = useMemo(() => bandsOf(holdings, times), [holdings, times]);
  const time = Math.min(until, Math.max(now, chosen.value));
  const on = time - now < MONTH / 30 ? t.today : day(time, language.value);
  const people = holdings.find(({ place }) => place === "people")?.held ?? 0n;
  const free = holdings.reduce((sum, one) => sum + one.freeAt(time), people);
  const hasCalendar = holdings.some(({ calendar }) => calendar !== undefined);
  const short = (wei: bigint): string => `${shortNumber(toNumber(wei), language.value)} CON`;
  const choose = (event: TargetedPointerEvent<HTMLElement>): void => {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    chosen.value = Math.round(now + ((event.clientX - left) / width) * (until - now));
  };
  return (
    <>
      {hasCalendar ? (
        <>
          <p class="reading">
            {t.reading(capital(on), short(free), percent(Number((free * 1000n) / all) / 1000, language.value, 1))}
          </p>
          <div class="supply" onPointerMove={choose} onPointerDown={choose}>
            <Picture bands={bands} times={times} at={time} label={t.picture(short(people), short(all))} />
            {bands.map(({ place, edges: [[low, high] = [0, 0]] }) =>
              high - low < THINNEST ? null : (
                <span
                  key={place}
                  class={`name ${place} ${high - low < THIN ? "thin" : ""}`}
                  aria-hidden="true"
                  style={{ bottom: `${((low + high) / 2) * 100}%` }}
                >
                  {t[place]}
                </span>
              ),
            )}
          </div>
          <div class="years" aria-hidden="true">
            {yearsBetween(now, until).map(({ year, time: first }) => (
              <span key={year} style={{ left: `${((first - now) / (until - now)) * 100}%` }}>
                {year}
              </span>
            ))}
          </div>
          <input
            class="time"
            type="range"
            min={now}
            max={until}
            step={86_400}
            value={time}
            aria-label={t.chooseTime}
            aria-valuetext={on}
            onInput={(event) => {
              chosen.value = Number(event.currentTarget.value);
            }}
          />
        </>
      ) : null}
      <Table holdings={holdings} time={time} on={on} />
      {hasCalendar && sale !== undefined && now < sale.listing ? <p class="note">{t.atTheLatest}</p> : null}
    </>
  );
}

/** Times at which a calendar that comes in parts brings one. */
const jumpsOf = ({ first, end, steps }: NonNullable<Holding["calendar"]>): readonly number[] =>
  Array.from({ length: steps }, (_, at) => Math.round(first + ((end - first) * at) / Math.max(1, steps - 1)));

interface PictureProps {
  readonly bands: readonly Band[];
  readonly times: readonly number[];
  readonly at: number;
  readonly label: string;
}

function Picture({ bands, times, at, label }: PictureProps): JSX.Element {
  const [from = 0, until = 1] = [times[0], times.at(-1)];
  const x = (time: number): string => (((time - from) / (until - from)) * 1000).toFixed(1);
  const shapes = useMemo(
    () =>
      bands.map(({ place, edges }) => {
        const point = (edge: 0 | 1) => (_: unknown, index: number) =>
          `${x(times[index] ?? 0)} ${((1 - (edges[index]?.[edge] ?? 0)) * 1000).toFixed(1)}`;
        const upper = edges.map(point(1));
        const lower = edges.map(point(0)).reverse();
        return <path key={place} class={place} d={`M${upper.join("L")}L${lower.join("L")}Z`} />;
      }),
    [bands, times],
  );
  return (
    <svg viewBox="0 0 1000 1000" preserveAspectRatio="none" role="img" aria-label={label}>
      {shapes}
      <path class="at" d={`M${x(at)} 0V1000`} />
    </svg>
  );
}

function Table({
  holdings,
  time,
  on,
}: {
  readonly holdings: readonly Holding[];
  readonly time: number;
  readonly on: string;
}) {
  return (
    <table class="table holders">
      <thead>
        <tr>
          <th scope="col">{t.who}</th>
          <th scope="col" class="figure">
            {t.has}
          </th>
          <th scope="col" class="figure">
            {t.freeOn(on)}
          </th>
          <th scope="col">{t.unlocks}</th>
        </tr>
      </thead>
      <tbody>
        {holdings.toReversed().map((one) => {
          const free = one.place === "people" ? one.held : one.freeAt(time);
          return (
            <tr key={one.place}>
              <th scope="row">
                <i class={`swatch ${one.place}`} /> {t[one.place]}
              </th>
              <td class="figure" data-name={t.has}>
                <Con wei={one.held} bare />
              </td>
              <td class={free === 0n ? "figure none" : "figure"} data-name={t.freeOn(on)}>
                {free === 0n ? "–" : <Con wei={free} bare />}
              </td>
              <td class="calendar" data-name={t.unlocks}>
                {calendarOf(one)}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/** When it becomes free, in words. */
function calendarOf({ place, calendar }: Holding): string {
  const on = (time: number): string => day(time, language.value);
  switch (place) {
    case "people":
      return t.peopleHow;
    case "work":
      return t.workHow;
    case "research":
      return t.researchHow;
    case "treasury":
      return t.treasuryHow;
    case "sale":
      return calendar === undefined ? t.saleHow : t.onDay(on(calendar.first));
    default: {
      if (calendar === undefined) return t.awaitsSale;
      const { first, end, steps } = calendar;
      return steps === 0 ? t.evenly(on(first), on(end)) : t.inSteps(steps, on(first), on(end));
    }
  }
}
