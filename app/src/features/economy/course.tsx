import type { JSX } from "preact";
import { courseOf, STEPS } from "../../core/economy/vote.ts";
import { relativeTime } from "../../core/format.ts";
import type { Decision } from "../../data/economy/votes.ts";
import { now } from "../../data/now.ts";
import { votes as t } from "../../text/economy/votes.ts";
import { language } from "../../text/language.ts";
import "./votes.css";

/** How a proposal stands, in a few words, and for how long still. */
export function standing(of: Decision, time: number): string {
  const { at, until } = courseOf(of, time);
  const when = until === undefined ? "" : relativeTime(until, now.value, language.value);
  if (of.state === "pending") return t.pendingUntil(when);
  if (of.state === "active") return t.activeUntil(when);
  if (of.state !== "queued" || at !== "delay") return t[of.state];
  return until === undefined ? t.ready : t.queuedUntil(when);
}

/** The steps of a proposal from left to right, and how long the one takes that it is at. */
export function Course({ of, time }: { readonly of: Decision; readonly time: number }): JSX.Element {
  const { at, ended, until } = courseOf(of, time);
  const here = STEPS.indexOf(at);
  return (
    <ol class="course">
      {STEPS.map((step, place) => (
        <li
          key={step}
          class={place < here ? "over" : place > here ? "later" : ended === undefined ? "here" : "ended"}
          aria-current={place === here ? "step" : undefined}
        >
          <b>{t[step]}</b>
          {place !== here ? null : ended !== undefined ? (
            <span>{t[ended]}</span>
          ) : until !== undefined ? (
            <span>{t.ends(relativeTime(until, now.value, language.value))}</span>
          ) : at === "done" ? null : (
            <span>{t.anybody}</span>
          )}
        </li>
      ))}
    </ol>
  );
}
