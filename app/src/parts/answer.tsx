import type { ComponentChildren, JSX } from "preact";
import { relativeTime } from "../core/format.ts";
import { chainTime, now } from "../data/now.ts";
import type { Query } from "../data/query.ts";
import { common as t } from "../text/common.ts";
import { language } from "../text/language.ts";
import { messageOf } from "./message.ts";

/** Something that could not be had: what happened, in plain words, and a way on. */
export function Trouble({ error, retry }: { readonly error: unknown; readonly retry?: () => void }): JSX.Element {
  const { message, hint } = messageOf(error);
  return (
    <div class="notice trouble" role="alert">
      <p>
        <strong>{message}</strong> {hint}
      </p>
      {retry === undefined ? null : (
        <button type="button" class="button" onClick={retry}>
          {t.retry}
        </button>
      )}
    </div>
  );
}

/** Nothing to show, and what to do about it. */
export function Empty({ children }: { readonly children: ComponentChildren }): JSX.Element {
  return <div class="notice empty">{children}</div>;
}

/** Grey lines where text will be. */
export function Loading({ lines = 3 }: { readonly lines?: number }): JSX.Element {
  return (
    <div class="loading" role="status" aria-label={t.loading}>
      {Array.from({ length: lines }, (_, line) => (
        <span key={line} />
      ))}
    </div>
  );
}

export interface AnswerProps<T> {
  readonly of: Query<T>;
  readonly lines?: number;
  readonly children: (data: T) => ComponentChildren;
}

/**
 * What was asked for, in each state that it can be in: on its way, there, there but old because nobody answers any more,
 * not to be had.
 */
export function Answer<T>({ of: { known, reload }, lines, children }: AnswerProps<T>): JSX.Element {
  const { data, error, at, isRecalled } = known.value;
  if (data === undefined)
    return error === undefined ? <Loading lines={lines ?? 3} /> : <Trouble error={error} retry={reload} />;
  const when = (ms: number): string => relativeTime(Math.min(chainTime(ms), now.value), now.value, language.value);
  return (
    <>
      {isRecalled && error === undefined && at !== undefined ? (
        <p class="note" role="status">
          {t.renewing(when(at))}
        </p>
      ) : null}
      {error === undefined || at === undefined ? null : (
        <p class="notice stale" role="status">
          {t.stale(when(at))}{" "}
          <button type="button" class="plain" onClick={reload}>
            {t.retry}
          </button>
        </p>
      )}
      {children(data)}
    </>
  );
}
