import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import type { EventFilter } from "../../core/events/filter.ts";
import { grouped } from "../../core/events/group.ts";
import { sentenceKey } from "../../core/events/variant.ts";
import { fullTime, wholeNumber } from "../../core/format.ts";
import { source } from "../../data/history.ts";
import { chainLogStart } from "../../data/log.ts";
import { useQuery } from "../../data/query.ts";
import { Answer, Empty } from "../../parts/answer.tsx";
import { wordsOf } from "../../parts/event-line.tsx";
import { activityWords as t } from "../../text/activity.ts";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";
import { FeedEntry } from "./entry.tsx";
import { useFeed } from "./use-feed.ts";
import { useHeld } from "./use-held.ts";

/** What happened, the newest on top. While somebody reads further down or looks into an entry, nothing moves. */
export function Feed({ filter }: { readonly filter: EventFilter }): JSX.Element {
  const feed = useFeed(filter);
  const { top, shown, fresh, release } = useHeld(feed.events);
  const entries = grouped(shown, (event) => wordsOf(`${sentenceKey(event)}+`) !== undefined);
  const isFiltered = Object.values(filter).some((value) => value !== undefined);
  return (
    <section aria-label={common.activity}>
      <div ref={top} />
      {fresh === 0 ? null : (
        <button type="button" class="button small fresh" onClick={release}>
          {t.fresh(wholeNumber(fresh, language.value))}
        </button>
      )}
      <Answer of={feed.query} lines={12}>
        {() =>
          entries.length === 0 ? (
            <Empty>
              {isFiltered ? <p>{t.none}</p> : <p>{t.noneYet}</p>}
              {isFiltered ? (
                <a href={href("/activity")}>{t.clear}</a>
              ) : (
                <a class="button" href={href("/new")}>
                  {common.post}
                </a>
              )}
            </Empty>
          ) : (
            <ol class="feed">
              {entries.map((entry) => (
                <FeedEntry key={entry.key} entry={entry} />
              ))}
            </ol>
          )
        }
      </Answer>
      {entries.length === 0 ? null : feed.hasMore ? (
        <button type="button" class="button quiet" disabled={feed.isLoading} onClick={feed.loadMore}>
          {feed.isLoading ? common.loading : common.more}
        </button>
      ) : (
        <End isFiltered={isFiltered} />
      )}
    </section>
  );
}

/** Below the last entry: whether that is where it all began, or only as far as the chain was read. */
function End({ isFiltered }: { readonly isFiltered: boolean }): JSX.Element | null {
  const start = useQuery(source.value?.from === "chain" ? "log start" : undefined, chainLogStart);
  const { data } = start.known.value;
  if (data !== undefined) return <p class="note">{t.since(fullTime(data, language.value))}</p>;
  return isFiltered ? null : <p class="note">{t.end}</p>;
}
