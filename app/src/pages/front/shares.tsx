import type { Signal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { href } from "../../browser/place.ts";
import { toNumber, wholeNumber } from "../../core/format.ts";
import { type Market, sharesBy } from "../../core/front/market.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { frontWords as t } from "../../text/front.ts";
import { language } from "../../text/language.ts";
import type { Pointed } from "./picture.tsx";

const SHOWN = 5;

interface ListProps {
  readonly market: Market;
  readonly pointed: Signal<Pointed>;
}

/** One of a few, with a bar that says how much of it there is beside the largest. Pointing at it shows it in the picture. */
function Line({
  part,
  of,
  pointed,
  children,
}: {
  readonly part: number;
  readonly of: NonNullable<Pointed>;
  readonly pointed: Signal<Pointed>;
  readonly children: ComponentChildren;
}): JSX.Element {
  const show = (): void => {
    pointed.value = of;
  };
  const hide = (): void => {
    pointed.value = undefined;
  };
  return (
    <li onMouseEnter={show} onMouseLeave={hide} onFocusIn={show} onFocusOut={hide}>
      <span class="line">{children}</span>
      <span class="length" style={{ width: `${Math.max(1, 100 * part)}%` }} />
    </li>
  );
}

/** The jobs whose results are in the picture, the newest first. */
export function Jobs({ market: { results, names }, pointed }: ListProps): JSX.Element {
  const jobs = sharesBy(results, ({ job }) => job)
    .toReversed()
    .slice(0, SHOWN);
  const most = Math.max(...jobs.map((job) => job.results));
  return (
    <ul class="shares">
      {jobs.map(({ key, results: count }) => (
        <Line key={key} part={count / most} of={{ job: key }} pointed={pointed}>
          <a href={href(`/job/${key}`)}>{names.get(key) || t.unnamed}</a>
          <span>{t.resultCount(count, wholeNumber(count, language.value))}</span>
        </Line>
      ))}
    </ul>
  );
}

/** The computers that earned most by the results in the picture. */
export function Earners({ market: { results }, pointed }: ListProps): JSX.Element {
  const owners = sharesBy(results, ({ owner }) => owner)
    .filter(({ earned }) => earned > 0n)
    .sort((a, b) => (a.earned > b.earned ? -1 : 1))
    .slice(0, SHOWN);
  const most = toNumber(owners[0]?.earned ?? 1n);
  return (
    <ul class="shares">
      {owners.map(({ key, earned }) => (
        <Line key={key} part={toNumber(earned) / most} of={{ owner: key }} pointed={pointed}>
          <Account address={key} />
          <Con wei={earned} />
        </Line>
      ))}
    </ul>
  );
}
