import type { Happening } from "@conun/sdk/history";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { fieldOf } from "../../core/events/event.ts";
import { grouped } from "../../core/events/group.ts";
import { sentenceKey } from "../../core/events/variant.ts";
import { newestEvents } from "../../data/log-events.ts";
import { useQuery } from "../../data/query.ts";
import { Loading } from "../../parts/answer.tsx";
import { EventLine, loadedWords } from "../../parts/event-line.tsx";
import { When } from "../../parts/time.tsx";
import { frontWords as t } from "../../text/front.ts";

/** Many events are told by one sentence. */
const READ = 60;
const SHOWN = 5;
/** What says most to somebody who is new here: work comes, is taken on, and is paid, or a lie is punished. */
const NAMES = ["JobPosted", "BatchClaimed", "AssignmentPaid", "AssignmentRefuted", "Staked"];

const canJoin = (event: Happening): boolean => loadedWords(`${sentenceKey(event)}+`) !== undefined;

interface TickerProps {
  readonly names: ReadonlyMap<string, string> | undefined;
  /** Milliseconds between two looks. */
  readonly every: number;
}

/** The last things that happened, in a sentence each. */
export function Ticker({ names, every }: TickerProps): JSX.Element | null {
  const events = useQuery("ticker", (signal) => newestEvents({ names: NAMES }, READ, signal), { every });
  const { data, error } = events.known.value;
  // What is wrong with the connection is told once on the page, by the market.
  if (data === undefined && error !== undefined) return null;
  const entries = grouped(data ?? [], canJoin).slice(0, SHOWN);
  const named = (event: Happening): Happening => ({
    ...event,
    job: event.job ?? names?.get(String(fieldOf(event, "jobId"))),
  });
  return (
    <section class="ticker">
      <h2>{t.happened}</h2>
      {data === undefined ? <Loading lines={6} /> : null}
      {data?.length === 0 ? <p class="note">{t.nothingHappened}</p> : null}
      <ol>
        {entries.map(({ key, told: [first, ...others] }) => (
          <li key={key}>
            <EventLine event={named(first)} others={others} /> <When time={first.time} />
          </li>
        ))}
      </ol>
      {entries.length === 0 ? null : <a href={href("/activity")}>{t.allEvents}</a>}
    </section>
  );
}
