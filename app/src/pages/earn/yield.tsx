import { ORDINARY_STEPS, ratesOf } from "@conun/sdk/protocol";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { demandOf } from "../../core/earn/demand.ts";
import { CURRENCIES, type Currency, type Entry, numberIn, RANGES, usualEntries } from "../../core/earn/entries.ts";
import { wholeNumber } from "../../core/format.ts";
import { moneyOf } from "../../core/money.ts";
import { readProviderFee } from "../../data/earn.ts";
import { course } from "../../data/front.ts";
import { network } from "../../data/network.ts";
import { chainTime } from "../../data/now.ts";
import { useQuery } from "../../data/query.ts";
import { Answer } from "../../parts/answer.tsx";
import { yieldWords as t } from "../../text/earn-yield.ts";
import { language } from "../../text/language.ts";
import { Months } from "./months.tsx";
import { measured, Speed } from "./speed.tsx";
import { Stake } from "./stake.tsx";

const ENTRIES = Object.keys(RANGES) as Entry[];
const CAFE = 50;
/** Of the computer that is reckoned with where the reader's device is none. */
const ORDINARY_CORES = 4;
const MARKET_MS = 60_000;

async function readMarket(signal: AbortSignal) {
  const [past, providerFee] = await Promise.all([course(signal), readProviderFee(signal)]);
  return { demand: demandOf(past, chainTime()), providerFee };
}

/** What this computer, or many like it, would bring after all costs. @param isComputer Whether a worker can run here. */
export function Yield({ isComputer }: { readonly isComputer: boolean }): JSX.Element {
  const market = useQuery("earn", readMarket, { every: MARKET_MS });
  const typed = useSignal<Readonly<Record<string, string>>>({});
  const chosen = useSignal<Currency | undefined>(undefined);
  const onlyForThis = useSignal(false);
  const currency = chosen.value ?? (language.value === "ko" ? "KRW" : "USD");
  const rates = ratesOf(network().chainId, moneyOf(network()));
  // A worker takes half the processors unless it is told otherwise.
  const cores = isComputer ? Math.max(1, navigator.hardwareConcurrency >> 1) : ORDINARY_CORES;
  const usual = usualEntries(numberIn("cores", typed.value.cores ?? "") ?? cores, rates, currency);

  // What was typed in won is no amount of dollars.
  const keyOf = (entry: Entry): string => (entry === "perKwh" || entry === "perCon" ? entry + currency : entry);
  const type = (entry: Entry, text: string): void => {
    typed.value = { ...typed.value, [keyOf(entry)]: text };
  };
  const read = (entry: Entry): number | undefined => {
    const text = typed.value[keyOf(entry)];
    if (entry === "idleWatts" && !onlyForThis.value) return 0;
    return text === undefined ? usual[entry] : numberIn(entry, text);
  };
  const entered = Object.fromEntries(ENTRIES.map((entry) => [entry, read(entry)])) as Record<Entry, number>;
  const computers = { ...entered, stepsPerSecond: entered.cores * (measured.value ?? Number(ORDINARY_STEPS)) };

  const field = (entry: Entry): JSX.Element => {
    const [least, most] = RANGES[entry];
    const isWrong = read(entry) === undefined;
    return (
      <div class="field">
        <label for={`earn-${entry}`}>{t[entry]}</label>
        <input
          id={`earn-${entry}`}
          inputMode="decimal"
          autocomplete="off"
          value={typed.value[keyOf(entry)] ?? usual[entry]}
          aria-invalid={isWrong}
          onInput={(event) => type(entry, event.currentTarget.value)}
        />
        {isWrong ? <p class="wrong">{t.range(String(least), wholeNumber(most, language.value))}</p> : null}
      </div>
    );
  };
  return (
    <section class="yield">
      <h2>{t.title}</h2>
      <div class="actions">
        {[1, CAFE].map((count) => (
          <button
            key={count}
            type="button"
            class="button quiet small"
            aria-pressed={entered.count === count}
            onClick={() => type("count", String(count))}
          >
            {count === 1 ? t.one : t.cafe(String(count))}
          </button>
        ))}
      </div>
      {ENTRIES.some((entry) => read(entry) === undefined) ? (
        <p class="sum-up">{t.correct}</p>
      ) : (
        <Answer of={market} lines={8}>
          {(known) => (
            <>
              <Months {...known} computers={computers} rates={rates} currency={currency} />
              {isComputer ? <Stake threads={entered.count * entered.cores} /> : null}
            </>
          )}
        </Answer>
      )}
      {isComputer ? <Speed cores={cores} /> : <p class="note">{t.notMeasured}</p>}
      <div class="entries">
        {field("count")}
        {field("hours")}
        {field("cores")}
        {field("watts")}
        <div class="field">
          <label for="earn-currency">{t.currency}</label>
          <select
            id="earn-currency"
            value={currency}
            onChange={(event) => {
              chosen.value = event.currentTarget.value as Currency;
            }}
          >
            {CURRENCIES.map((one) => (
              <option key={one} value={one}>
                {t[one]}
              </option>
            ))}
          </select>
        </div>
        {field("perKwh")}
        {field("perCon")}
        {onlyForThis.value ? field("idleWatts") : null}
      </div>
      <p>
        <label>
          <input
            type="checkbox"
            checked={onlyForThis.value}
            onChange={(event) => {
              onlyForThis.value = event.currentTarget.checked;
            }}
          />{" "}
          {t.onlyForThis}
        </label>
      </p>
      <p class="note">{rates.assumed || !(currency in rates.perCon) ? t.assumed : t.named}</p>
    </section>
  );
}
