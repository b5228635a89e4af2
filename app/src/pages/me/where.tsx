import type { JSX } from "preact";
import { toNumber } from "../../core/format.ts";
import { type Holdings, PLACES, placesOf } from "../../core/holdings.ts";
import { Con } from "../../parts/amount.tsx";
import { meWords as t } from "../../text/me.ts";

const NOTES = {
  free: "freeNote",
  channels: "channelsNote",
  due: "dueNote",
  jobs: "jobsNote",
  deposit: "depositNote",
} as const;

/** All of somebody's CON as one bar, in the parts by which it can be used. */
export function Where({ of }: { readonly of: Holdings }): JSX.Element {
  const places = placesOf(of);
  const whole = PLACES.reduce((sum, place) => sum + places[place], 0n);
  return (
    <section class="where" aria-labelledby="whole">
      <h2 id="whole">{t.whole}</h2>
      <p class="whole">
        <Con wei={whole} />
      </p>
      <div class={whole === 0n ? "where-bar none" : "where-bar"} aria-hidden="true">
        {PLACES.filter((place) => places[place] > 0n).map((place) => (
          <span key={place} class={place} style={{ flexGrow: toNumber(places[place]) / toNumber(whole) }} />
        ))}
      </div>
      <dl class="where-parts">
        {PLACES.map((place) => (
          <div key={place} class={places[place] === 0n ? "none" : ""}>
            <dt>
              <i class={place} aria-hidden="true" /> {t[place]}
            </dt>
            <dd>
              <Con wei={places[place]} bare />
            </dd>
            <dd class="note">{t[NOTES[place]]}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
