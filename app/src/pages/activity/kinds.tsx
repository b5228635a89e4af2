import type { JSX } from "preact";
import { href, place } from "../../browser/place.ts";
import type { EventFilter } from "../../core/events/filter.ts";
import { KIND_NAMES } from "../../core/events/kinds.ts";
import { type Pulse, pulseOf } from "../../core/events/pulse.ts";
import { relativeTime, shortNumber } from "../../core/format.ts";
import { newestEvents } from "../../data/log-events.ts";
import { chainTime, now } from "../../data/now.ts";
import { useQuery } from "../../data/query.ts";
import { activityWords as t } from "../../text/activity.ts";
import { language } from "../../text/language.ts";

/** Events that are drawn, and into how many bars. */
const DRAWN = 1000;
const PARTS = 72;
const EVERY_MS = 15_000;

const sum = (counts: readonly number[]): number => counts.reduce((all, one) => all + one, 0);

/** Bars as tall as the roots of their figures, so that one event is seen beside a hundred. */
function bars(counts: readonly number[], most: number): string {
  return counts.map((count, at) => (count === 0 ? "" : `M${at + 0.1} 1v${-Math.sqrt(count / most)}h.8V1z`)).join("");
}

function Row({ name, counts, most, isChosen }: RowProps): JSX.Element {
  const query = { ...Object.fromEntries(place.value.query), kind: name === "all" ? "" : name };
  return (
    <li>
      <a href={href("/activity", query)} aria-current={isChosen ? "true" : undefined}>
        <span class="name">{t[name]}</span>
        <svg viewBox={`0 0 ${PARTS} 1`} preserveAspectRatio="none" aria-hidden="true">
          <path d={bars(counts, most)} />
        </svg>
        <span class="count">{counts.length === 0 ? "" : shortNumber(sum(counts), language.value)}</span>
      </a>
    </li>
  );
}

interface RowProps {
  readonly name: "all" | (typeof KIND_NAMES)[number];
  readonly counts: readonly number[];
  readonly most: number;
  readonly isChosen: boolean;
}

const EMPTY: Pulse = { from: 0, until: 0, kinds: new Map() };

/** What happened lately, by its kind: a picture, and the way to one kind alone. */
export function Kinds({ filter: { kind, ...others } }: { readonly filter: EventFilter }): JSX.Element {
  const { known } = useQuery(
    `pulse ${JSON.stringify(others)}`,
    async (signal) => {
      const events = await newestEvents(others, DRAWN, signal);
      return pulseOf(events, others.until ?? chainTime(), PARTS);
    },
    { every: EVERY_MS },
  );
  const { from, until, kinds } = known.value.data ?? EMPTY;
  const [some = []] = kinds.values();
  const all = some.map((_, part) => sum([...kinds.values()].map((counts) => counts[part] ?? 0)));
  const most = Math.max(1, ...all);
  return (
    <nav class="kinds" aria-label={t.kinds}>
      <ul>
        <Row name="all" counts={all} most={most} isChosen={kind === undefined} />
        {KIND_NAMES.map((name) => (
          <Row key={name} name={name} counts={kinds.get(name) ?? []} most={most} isChosen={kind === name} />
        ))}
      </ul>
      <p class="span" aria-hidden="true">
        {from === 0 ? <span> </span> : <span>{relativeTime(from, now.value, language.value)}</span>}
        <span>{others.until === undefined ? t.now : relativeTime(until, now.value, language.value)}</span>
      </p>
    </nav>
  );
}
