import type { JSX } from "preact";
import { fullTime, relativeTime } from "../core/format.ts";
import { now } from "../data/now.ts";
import { language } from "../text/language.ts";

/** When something was or will be, from now; the full time on a hover. Unix seconds. */
export function When({ time }: { readonly time: number }): JSX.Element {
  return (
    <time dateTime={new Date(time * 1000).toISOString()} title={fullTime(time, language.value)}>
      {relativeTime(time, now.value, language.value)}
    </time>
  );
}
