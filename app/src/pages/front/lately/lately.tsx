import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { Market } from "../../../core/front/market.ts";
import { Trouble } from "../../../parts/answer.tsx";
import { useLater } from "../../../parts/later.ts";
import { offerWords as t } from "../../../text/front-offers.ts";
import "./lately.css";

/** What the market has computed. It is fetched, like the code for it, when the reader has come so far down the page. */
export function Lately({ market }: { readonly market: Market }): JSX.Element {
  const { loaded, error, load } = useLater(() => import("./samples.tsx"));
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    const observer = new IntersectionObserver((seen) => seen.some((one) => one.isIntersecting) && load());
    if (section.current !== null) observer.observe(section.current);
    return () => observer.disconnect();
  }, []);
  return (
    <section class="lately" ref={section}>
      <h2>{t.lately}</h2>
      {error === undefined ? null : <Trouble error={error} />}
      {loaded === undefined ? null : <loaded.Samples market={market} />}
    </section>
  );
}
