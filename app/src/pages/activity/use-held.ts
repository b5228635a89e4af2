import type { Happening } from "@conun/sdk/history";
import { useSignal } from "@preact/signals";
import type { RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { keyOf } from "../../core/events/event.ts";

export interface Held {
  /** Stands where the list begins. */
  readonly top: RefObject<HTMLDivElement | null>;
  readonly shown: readonly Happening[];
  /** New ones that are not shown yet. */
  readonly fresh: number;
  /** Goes to the top and shows them. */
  readonly release: () => void;
}

/** What opened an entry. */
const OPEN = '[aria-expanded="true"]';

/** Keeps a list as it is while its beginning is out of sight, or while somebody has opened one of its entries. */
export function useHeld(events: readonly Happening[]): Held {
  const top = useRef<HTMLDivElement>(null);
  const isAway = useSignal(false);
  const shown = useRef(events);
  useEffect(() => {
    if (top.current === null) return;
    const sight = new IntersectionObserver(([entry]) => {
      isAway.value = entry !== undefined && !entry.isIntersecting && entry.boundingClientRect.top < 0;
    });
    sight.observe(top.current);
    return () => sight.disconnect();
  }, []);
  const isRead = isAway.value || (top.current?.parentElement?.querySelector(OPEN) ?? null) !== null;
  const [first] = shown.current;
  const place = first === undefined ? -1 : events.findIndex((event) => keyOf(event) === keyOf(first));
  // Where what is shown is not there any more, there is nothing to hold.
  if (!isRead || place === -1) shown.current = events;
  else shown.current = events.slice(place);
  return {
    top,
    shown: shown.current,
    fresh: isRead ? Math.max(0, place) : 0,
    release: () => {
      for (const open of top.current?.parentElement?.querySelectorAll<HTMLElement>(OPEN) ?? []) open.click();
      isAway.value = false;
      top.current?.scrollIntoView({ block: "center" });
    },
  };
}
