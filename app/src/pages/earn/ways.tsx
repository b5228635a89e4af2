import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { SEEDS } from "../../core/compute.ts";
import { wholeNumber } from "../../core/format.ts";
import type { Result } from "../../core/front/market.ts";
import { coreSeconds } from "../../core/speed.ts";
import { coordinators } from "../../data/coordinators.ts";
import { market } from "../../data/front.ts";
import { network } from "../../data/network.ts";
import { useQuery } from "../../data/query.ts";
import { useRecomputable } from "../../data/showcase.ts";
import { earnWords as t } from "../../text/earn.ts";
import { language } from "../../text/language.ts";
import { Flower } from "../compute/flower.tsx";
import { CheckOne } from "../front/check-any.tsx";
import { Commands } from "./commands.tsx";

const MARKET_MS = 15_000;
const NONE: readonly Result[] = [];

/** What all computers of the market did last, as every device shows its own work. */
function Everybody({ results }: { readonly results: readonly Result[] }): JSX.Element {
  const seeds = useMemo(
    () => results.map(({ job, steps }, at) => ({ number: at + 1, job, seconds: coreSeconds(steps) })),
    [results],
  );
  return (
    <figure class="everybody">
      <Flower seeds={seeds} label={t.picture(wholeNumber(Math.min(SEEDS, seeds.length), language.value))} />
      <figcaption class="note">{t.pictureNote}</figcaption>
    </figure>
  );
}

/** What a browser can do by itself, on a phone too. */
export function Browsers(): JSX.Element {
  const results = useQuery("market", market, { every: MARKET_MS }).known.value.data?.results ?? NONE;
  const recomputable = useRecomputable(results)?.all ?? NONE;
  return (
    <div class="halves">
      <div class="ways">
        <section>
          <h2>{t.phonesTitle}</h2>
          <p>{t.phonesText}</p>
          <details class="for-experts">
            <summary>{t.phonesHow}</summary>
            <p>{t.phonesStart}</p>
            <Commands lines={["conun-worker start --phones lan"]} />
          </details>
          <p class="note">{t.phonesNote}</p>
        </section>
        <section>
          <h2>{t.guestsTitle}</h2>
          <p>{t.guestsText}</p>
          <CheckOne results={recomputable} />
          {coordinators().length > 0 ? null : <p class="note">{t.guestsNote}</p>}
        </section>
      </div>
      {results.length === 0 ? null : <Everybody results={results} />}
    </div>
  );
}

/** The same worker from its sources, for every other system. */
export function FromSource(): JSX.Element {
  const { source } = network();
  return (
    <details class="for-experts from-source">
      <summary>{t.sourceTitle}</summary>
      <p>
        {t.getIt} {source === undefined ? t.noSource : null}
      </p>
      <Commands lines={[`git clone ${source ?? "ADDRESS"} conun && cd conun`, "bin/conun-worker page --open"]} />
    </details>
  );
}
