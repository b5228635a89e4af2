import type { Signal } from "@preact/signals";
import type { JSX } from "preact";
import { jobWords as t } from "../../text/job.ts";

interface PagerProps {
  readonly label: string;
  /** Says which items are shown. */
  readonly range: string;
  /** Index of the first item shown, and the signal that changes it. */
  readonly start: number;
  readonly from: Signal<number>;
  readonly perPage: number;
  readonly count: number;
}

/** Buttons for the previous and the next page of a list; nothing if it fits on one. */
export function Pager({ label, range, start, from, perPage, count }: PagerProps): JSX.Element | null {
  const button = (text: string, to: number): JSX.Element => (
    <button
      type="button"
      class="button quiet small"
      disabled={to < 0 || to >= count}
      onClick={() => {
        from.value = to;
      }}
    >
      {text}
    </button>
  );
  return count <= perPage ? null : (
    <nav class="results-foot" aria-label={label}>
      {button(t.previous, start - perPage)}
      <span>{range}</span>
      {button(t.next, start + perPage)}
    </nav>
  );
}
