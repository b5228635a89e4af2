import type { Happening } from "@conun/sdk/history";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { keyOf } from "../../core/events/event.ts";
import type { Entry } from "../../core/events/group.ts";
import { transactionPage } from "../../core/explorer.ts";
import { wholeNumber } from "../../core/format.ts";
import { network } from "../../data/network.ts";
import { EventLine } from "../../parts/event-line.tsx";
import { When } from "../../parts/time.tsx";
import { activityWords as t } from "../../text/activity.ts";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";

const MOST_STEPS = 50;

function Explorer({ transaction }: { readonly transaction: string }): JSX.Element | null {
  const page = transactionPage(network().explorer, transaction);
  return page === undefined ? null : (
    <a class="explorer" href={page} target="_blank" rel="noreferrer" title={t.explorer} aria-label={t.explorer}>
      ↗
    </a>
  );
}

/** Every event of an entry by itself, in the order in which they happened. */
function Steps({ id, events }: { readonly id: string; readonly events: readonly Happening[] }): JSX.Element {
  const shown = useSignal(MOST_STEPS);
  return (
    <div class="steps" id={id}>
      <ol>
        {events
          .toReversed()
          .slice(0, shown.value)
          .map((event) => (
            <li key={keyOf(event)}>
              <EventLine event={event} /> <Explorer transaction={event.transaction} />
            </li>
          ))}
      </ol>
      {events.length > shown.value ? (
        <button
          type="button"
          class="plain"
          onClick={() => {
            shown.value += MOST_STEPS;
          }}
        >
          {common.more}
        </button>
      ) : null}
    </div>
  );
}

/** What happened together: one sentence, and on request every step of it. */
export function FeedEntry({ entry: { key, told, events } }: { readonly entry: Entry }): JSX.Element {
  const isOpen = useSignal(false);
  const [first, ...others] = told;
  return (
    <li>
      <When time={first.time} />
      <div class="sentence">
        <EventLine event={first} others={others} />
      </div>
      {events.length === 1 ? (
        <Explorer transaction={first.transaction} />
      ) : (
        <button
          type="button"
          class="plain"
          aria-expanded={isOpen.value}
          aria-controls={key}
          onClick={() => {
            isOpen.value = !isOpen.value;
          }}
        >
          {t.steps(wholeNumber(events.length, language.value))}
        </button>
      )}
      {isOpen.value ? <Steps id={key} events={events} /> : null}
    </li>
  );
}
