import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { grouped } from "../../core/events/group.ts";
import { sentenceKey } from "../../core/events/variant.ts";
import { newestEvents } from "../../data/log-events.ts";
import { useQuery } from "../../data/query.ts";
import { Answer } from "../../parts/answer.tsx";
import { EventLine, wordsOf } from "../../parts/event-line.tsx";
import { Section } from "../../parts/page.tsx";
import { When } from "../../parts/time.tsx";
import { accountWords as t } from "../../text/account.ts";

const READ = 200;
const SHOWN = 8;
const EVERY_MS = 10_000;

/** What an account did last, or what was done to it. */
export function LastActivity({ id }: { readonly id: string }): JSX.Element {
  const events = useQuery(`last ${id}`, (signal) => newestEvents({ about: id }, READ, signal), { every: EVERY_MS });
  return (
    <Section title={t.activity}>
      <Answer of={events} lines={4}>
        {(found) =>
          found.length === 0 ? (
            <p class="note">{t.nothing}</p>
          ) : (
            <>
              <ol class="last">
                {grouped(found, (event) => wordsOf(`${sentenceKey(event)}+`) !== undefined)
                  .slice(0, SHOWN)
                  .map(({ key, told: [first, ...others] }) => (
                    <li key={key}>
                      <When time={first.time} />
                      <div>
                        <EventLine event={first} others={others} />
                      </div>
                    </li>
                  ))}
              </ol>
              <a href={href("/activity", { about: id })}>{t.all}</a>
            </>
          )
        }
      </Answer>
    </Section>
  );
}
