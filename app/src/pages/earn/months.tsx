import type { Rates } from "@conun/sdk/internal";
import { referencePriceOf } from "@conun/sdk/protocol";
import type { JSX } from "preact";
import type { Demand } from "../../core/earn/demand.ts";
import type { Currency } from "../../core/earn/entries.ts";
import { type Computers, type Month, monthOf } from "../../core/earn/month.ts";
import { columnMoney, duration, percent, shortCon, wholeNumber } from "../../core/format.ts";
import { moneyOf } from "../../core/money.ts";
import { coreSeconds, pricePerCoreHour } from "../../core/speed.ts";
import { network } from "../../data/network.ts";
import { yieldWords as t } from "../../text/earn-yield.ts";
import { language } from "../../text/language.ts";

interface MonthsProps {
  readonly computers: Computers;
  readonly demand: Demand;
  readonly providerFee: number;
  readonly rates: Rates;
  readonly currency: Currency;
}

const COSTS = ["fee", "gas", "electricity"] as const;
/** The smallest coins: less than that is not told in digits. */
const LEAST = { KRW: 1, USD: 0.01 } as const;

/** A month with the work that the network really has, beside one in which there always is some. */
export function Months({ computers, demand, providerFee, rates, currency }: MonthsProps): JSX.Element {
  const stepPrice = demand.stepPrice ?? referencePriceOf(moneyOf(network()));
  const real = monthOf(computers, { stepPrice, providerFee, stepsPerDay: Number(demand.steps) / demand.days });
  const full = monthOf(computers, { stepPrice, providerFee, stepsPerDay: Number.POSITIVE_INFINITY });
  const sum = (amount: number): string =>
    amount > 0 && amount < LEAST[currency]
      ? t.below(columnMoney(LEAST[currency], currency, language.value))
      : columnMoney(amount, currency, language.value);
  const row = (name: string, cell: (month: Month) => JSX.Element | string): JSX.Element => (
    <tr key={name}>
      <th scope="row">{name}</th>
      <td>{cell(real)}</td>
      <td>{cell(full)}</td>
    </tr>
  );
  const [count, days] = [wholeNumber(computers.count, language.value), wholeNumber(demand.days, language.value)];
  const hour = shortCon(pricePerCoreHour(stepPrice), language.value);
  return (
    <>
      <p class={real.left < 0 ? "sum-up loss" : "sum-up"} role="status">
        {Math.abs(real.left) < LEAST[currency]
          ? t.nothing
          : (real.left < 0 ? t.loses : t.brings)(count, sum(Math.abs(real.left)))}
        {rates.playMoney ? ` ${t.playMoney}` : null}
      </p>
      <table class="months">
        <thead>
          <tr>
            <th scope="col">{t.month}</th>
            <th scope="col">{t.asItIs}</th>
            <th scope="col">{t.always}</th>
          </tr>
        </thead>
        <tbody>
          {row(t.busy, ({ busy }) =>
            busy > 0 && busy < 0.01 ? t.below(percent(0.01, language.value)) : percent(busy, language.value),
          )}
          {row(t.pay, ({ pay }) => sum(pay))}
          {COSTS.map((cost) => row(`− ${t[cost]}`, (month) => sum(month[cost])))}
        </tbody>
        <tfoot>
          {row(t.left, ({ left }) => (left < 0 ? <span class="loss">{t.loss(sum(-left))}</span> : sum(left)))}
        </tfoot>
      </table>
      <p class="note">
        {demand.steps === 0n ? t.noDemand(days) : t.demand(days, duration(coreSeconds(demand.steps), language.value))}{" "}
        {(demand.stepPrice === undefined ? t.byReference : t.byPaid)(hour)} {t.gasNote}
      </p>
    </>
  );
}
