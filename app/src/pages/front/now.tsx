import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { wholeNumber } from "../../core/format.ts";
import { isQuiet, type Market, nowOf } from "../../core/front/market.ts";
import { now } from "../../data/now.ts";
import { Cell } from "../../parts/cells.tsx";
import { When } from "../../parts/time.tsx";
import { frontWords as t } from "../../text/front.ts";
import { language } from "../../text/language.ts";

const NAMED = 2;

/** Whether the market is alive, in a sentence. */
export function Now({ market }: { readonly market: Market }): JSX.Element {
  const { jobs, computers } = nowOf(market);
  const last = market.results.at(-1);
  if (jobs.length === 0) {
    return last === undefined ? (
      <h2>{t.never}</h2>
    ) : (
      <h2>
        {isQuiet(market, now.value) ? t.quiet : ""} {t.last} <When time={last.time} />
      </h2>
    );
  }
  return (
    <h2>
      <span class="beat">
        <Cell state="working" />
      </span>{" "}
      {t.nowBefore} {t.nowComputers(computers, wholeNumber(computers, language.value))}{" "}
      {jobs.slice(0, NAMED).map((job, at) => (
        <>
          {at === 0 ? "" : ", "}
          <a href={href(`/job/${job}`)}>{market.names.get(job) || t.unnamed}</a>
        </>
      ))}
      {jobs.length > NAMED ? ` ${t.nowMore(jobs.length - NAMED)}` : ""}
    </h2>
  );
}
