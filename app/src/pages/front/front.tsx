import type { Course } from "@conun/sdk/internal";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { href } from "../../browser/place.ts";
import { wholeNumber } from "../../core/format.ts";
import { lastPrice } from "../../core/front/course.ts";
import { isQuiet, type Market } from "../../core/front/market.ts";
import { pricePerCoreHour } from "../../core/speed.ts";
import { course, market } from "../../data/front.ts";
import { chainTime } from "../../data/now.ts";
import { type Query, useQuery } from "../../data/query.ts";
import { Con } from "../../parts/amount.tsx";
import { Answer, Empty } from "../../parts/answer.tsx";
import { Facts } from "../../parts/page.tsx";
import { frontWords as t } from "../../text/front.ts";
import { language } from "../../text/language.ts";
import "./front.css";
import { Lately } from "./lately/lately.tsx";
import { Lie } from "./lie/lie.tsx";
import { Now } from "./now.tsx";
import { Picture, type Pointed } from "./picture.tsx";
import { Price } from "./price.tsx";
import { Earners, Jobs } from "./shares.tsx";
import { Ticker } from "./ticker.tsx";

/** Milliseconds between two looks at a market that is at work, and at one that is quiet. */
const MARKET_MS = 5_000;
const QUIET_MS = 15_000;
const COURSE_MS = 60_000;

interface Asked {
  readonly now: Query<Market>;
  readonly prices: Query<Course>;
}

/** The market in three figures; none where nothing was ever computed, or nobody answers. */
function Figures({ now, prices }: Asked): JSX.Element | null {
  const { data, error } = now.known.value;
  const results = data?.results;
  if (results?.length === 0 || (data === undefined && error !== undefined)) return null;
  const known = prices.known.value.data;
  const price = known && lastPrice(known);
  const earning = results?.filter(({ earned }) => earned > 0n).map(({ owner }) => owner);
  return (
    <Facts
      of={[
        [t.hour, price === undefined ? "–" : <Con key="price" wei={pricePerCoreHour(price)} />],
        [t.computers, earning === undefined ? "–" : new Set(earning).size],
        [t.lately, results === undefined ? "–" : wholeNumber(results.length, language.value)],
      ]}
    />
  );
}

function Hero({ every, ...asked }: Asked & { readonly every: number }): JSX.Element {
  return (
    <header class="hero">
      <div>
        <h1>{t.title}</h1>
        <p class="lead">{t.lead}</p>
        <p class="actions">
          <a class="button" href={href("/new")}>
            {t.post}
          </a>
          <a class="button quiet" href={href("/earn")}>
            {t.earn}
          </a>
        </p>
        <Figures {...asked} />
      </div>
      <Ticker names={asked.now.known.value.data?.names} every={every} />
    </header>
  );
}

function Live({ now, prices }: { readonly now: Market; readonly prices: Query<Course> }): JSX.Element {
  const pointed = useSignal<Pointed>(undefined);
  if (now.results.length === 0 && now.atWork.length === 0) {
    return (
      <Empty>
        <h2>{t.never}</h2>
        <p>{t.neverHint}</p>
      </Empty>
    );
  }
  return (
    <>
      <section>
        <Now market={now} />
        <Picture market={now} pointed={pointed} />
      </section>
      {now.results.some(({ state }) => state === "done") ? <Lately market={now} /> : null}
      <div class="three">
        <section>
          <h2>{t.what}</h2>
          <Jobs market={now} pointed={pointed} />
          <a href={href("/jobs")}>{t.jobs}</a>
        </section>
        <section>
          <h2>{t.who}</h2>
          <Earners market={now} pointed={pointed} />
          <a href={href("/earn")}>{t.earn}</a>
        </section>
        <section>
          <h2>{t.price}</h2>
          <Answer of={prices} lines={4}>
            {(found) => <Price course={found} />}
          </Answer>
          <a href={href("/new")}>{t.post}</a>
        </section>
      </div>
    </>
  );
}

/** The front page: is the market alive, what does it compute, what does it cost, and who earns. */
export default function Front(): JSX.Element {
  useEffect(() => {
    document.title = "CONUN";
  }, []);
  const [every, setEvery] = useState(MARKET_MS);
  const look = async (signal: AbortSignal): Promise<Market> => {
    const found = await market(signal);
    setEvery(isQuiet(found, chainTime()) ? QUIET_MS : MARKET_MS);
    return found;
  };
  const now = useQuery("market", look, { every, stays: true });
  const prices = useQuery("course", course, { every: COURSE_MS, stays: true });
  return (
    <article class="front">
      <Hero now={now} prices={prices} every={every} />
      <Lie />
      <div class="live">
        <Answer of={now} lines={8}>
          {(found) => <Live now={found} prices={prices} />}
        </Answer>
      </div>
    </article>
  );
}
