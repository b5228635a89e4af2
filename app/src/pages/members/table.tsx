import type { JSX } from "preact";
import { wholeNumber } from "../../core/format.ts";
import { isOutOfReach } from "../../core/members/state.ts";
import { language } from "../../text/language.ts";
import { memberWords as t } from "../../text/members.ts";
import { countryOf, nameOf, type Row } from "./row.ts";
import { Sign } from "./sign.tsx";

const NOTHING = "–";
const whole = (value: number): string => wholeNumber(Math.round(value), language.value);

function Notes({ of: { url, seen, state, isContradicted } }: { readonly of: Row }): JSX.Element {
  const own = [
    ...(seen?.isMember === false ? [t.noSeat] : []),
    ...(isContradicted ? [t.contradicted] : []),
    ...(state === "silent" && isOutOfReach(url, location.href) ? [t.outOfReach] : []),
  ];
  const told = seen?.alerts ?? [];
  if (own.length + told.length === 0) return <>{NOTHING}</>;
  return (
    <ul class="member-notes">
      {own.map((text) => (
        <li key={text}>{text}</li>
      ))}
      {told.map(({ text }) => (
        <li key={text}>
          <q lang="en">{text}</q>
        </li>
      ))}
    </ul>
  );
}

/** All that the map shows, and the figures behind it. */
export function MemberTable({ rows }: { readonly rows: readonly Row[] }): JSX.Element {
  return (
    <table class="table member-table">
      <thead>
        <tr>
          <th>{t.name}</th>
          <th>{t.country}</th>
          <th>{t.state}</th>
          <th class="figure">{t.delay}</th>
          <th class="figure">{t.block}</th>
          <th class="figure">{t.peers}</th>
          <th>{t.notes}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.url}>
            <td data-name={t.name}>
              <span class="member-name">
                <bdi>{nameOf(row)}</bdi>
                {row.isUsed ? <small>{t.used}</small> : null}
              </span>
            </td>
            <td data-name={t.country}>{countryOf(row)}</td>
            <td data-name={t.state}>
              <span class="member-state">
                <Sign state={row.state} isUsed={row.isUsed} /> {t[row.state]}
              </span>
            </td>
            <td data-name={t.delay} class="figure">
              {row.seen ? t.ms(whole(row.seen.delayMs)) : NOTHING}
            </td>
            <td data-name={t.block} class="figure">
              {row.seen ? whole(row.seen.block) : NOTHING}
            </td>
            <td data-name={t.peers} class="figure">
              {row.seen ? whole(row.seen.peers) : NOTHING}
            </td>
            <td data-name={t.notes}>
              <Notes of={row} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
