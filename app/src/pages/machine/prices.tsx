import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import type { PricesStep } from "../../../../worker-node/src/page/owner-view.ts";
import { language } from "../../text/language.ts";
import { setupWords as t } from "../../text/machine-setup.ts";
import { Ask, Typed } from "./controls.tsx";

/** What the worker needs to tell a loss, and the network does not say. Only electricity may be left out. */
export function Prices({ step: { asks, currencies } }: { readonly step: PricesStep }): JSX.Element {
  const typed = { con: useSignal(""), coin: useSignal(""), kwh: useSignal("") };
  // It stays while the language changes: what was typed is meant in it.
  const { value: own } = useSignal(language.value === "ko" ? "KRW" : "USD");
  const currency = currencies.includes(own) ? own : (currencies[0] ?? own);
  const filled = asks.filter((kind) => typed[kind].value.trim() !== "");
  const answers = Object.fromEntries(filled.map((kind) => [kind, `${typed[kind].value.trim()} ${currency}`.trim()]));
  const labels = { con: t.priceCon, coin: t.priceCoin, kwh: t.priceKwh };
  return (
    <>
      <h2>{t.prices}</h2>
      <p>{t.pricesLead}</p>
      <Ask
        label={t.next}
        request={{ act: "prices", answers }}
        isReady={asks.every((kind) => kind === "kwh" || filled.includes(kind))}
      >
        {asks.map((kind) => (
          <Typed
            key={kind}
            label={`${labels[kind]} (${currency})`}
            {...(kind === "kwh" && { note: t.priceKwhNote })}
            inputMode="decimal"
            into={typed[kind]}
          />
        ))}
      </Ask>
    </>
  );
}
