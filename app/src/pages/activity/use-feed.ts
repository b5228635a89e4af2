import type { Happening } from "@conun/sdk/history";
import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { EventFilter } from "../../core/events/filter.ts";
import { withNewest } from "../../core/events/merge.ts";
import { newestEvents } from "../../data/log-events.ts";
import { type Query, useQuery } from "../../data/query.ts";

const AT_ONCE = 200;
const EVERY_MS = 4_000;

export interface EventFeed {
  readonly query: Query<unknown>;
  /** The newest first. */
  readonly events: readonly Happening[];
  readonly hasMore: boolean;
  /** Whether older ones are on their way. */
  readonly isLoading: boolean;
  readonly loadMore: () => void;
}

/** Events that a filter lets through: new ones come by themselves, older ones on request. */
export function useFeed(filter: EventFilter): EventFeed {
  const events = useSignal<readonly Happening[]>([]);
  /** As many are kept as somebody asked for, however long the page is open. */
  const wanted = useRef(AT_ONCE);
  const hasMore = useSignal(false);
  const isLoading = useSignal(false);
  const over = useRef(new AbortController());
  useEffect(() => () => over.current.abort(), []);
  const query = useQuery(
    `feed ${JSON.stringify(filter)}`,
    async (signal) => {
      const newest = await newestEvents(filter, AT_ONCE, signal);
      const all = withNewest(events.value, newest);
      if (all.length <= newest.length) hasMore.value = newest.length === AT_ONCE;
      if (all.length > wanted.current) hasMore.value = true;
      events.value = all.length > wanted.current ? all.slice(0, wanted.current) : all;
      return events.value;
    },
    { every: EVERY_MS },
  );
  const loadMore = async (): Promise<void> => {
    isLoading.value = true;
    wanted.current += AT_ONCE; // what comes meanwhile pushes nothing out
    try {
      const older = await newestEvents(filter, AT_ONCE, over.current.signal, events.value.at(-1));
      wanted.current = events.value.length + older.length;
      hasMore.value = older.length === AT_ONCE;
      events.value = [...events.value, ...older];
    } catch {
      // The page's own request tells what is wrong; the button is there still.
    } finally {
      isLoading.value = false;
    }
  };
  return {
    query,
    // Whoever comes back sees at once what was there before.
    events: events.value.length === 0 ? (query.known.value.data ?? []) : events.value,
    hasMore: hasMore.value,
    isLoading: isLoading.value,
    loadMore: () => void loadMore(),
  };
}
