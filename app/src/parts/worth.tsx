import { pricePerHour, ratesOf, worthOf } from "@conun/sdk/protocol";
import type { JSX } from "preact";
import { money, shortCon } from "../core/format.ts";
import { moneyOf } from "../core/money.ts";
import { network } from "../data/network.ts";
import { language } from "../text/language.ts";
import { worthWords as t } from "../text/worth.ts";

const ONE_CON = 10n ** 18n;

interface Priced {
  /** Wei for 10^9 steps. A job that this browser remembers from an earlier version has none. */
  readonly stepPrice?: bigint;
  /** Wei for an hour of one task of a container job, in place of `stepPrice`. */
  readonly taskHour?: bigint;
  /** Wei that a job is expected to cost, or has cost so far. */
  readonly expected?: bigint | undefined;
  readonly spent?: bigint;
  /** Wei of what is expected that pay for workers' gas. */
  readonly workersGas?: bigint | undefined;
}

const ownRates = (): ReturnType<typeof ratesOf> => ratesOf(network().chainId, moneyOf(network()));

/** What CON is worth in the reader's currency, at the rate that {@link PriceWorth} names. */
function worthText(wei: bigint): string {
  const { amount, currency } = worthOf(wei, ownRates(), language.value);
  return money(amount, currency, language.value);
}

/** A price by the job and by the hour in the reader's currency, and what that was reckoned with. */
export function PriceWorth({
  stepPrice = 0n,
  taskHour = 0n,
  expected = 0n,
  spent = 0n,
  workersGas = 0n,
}: Priced): JSX.Element {
  const rates = ownRates();
  const hour = pricePerHour(stepPrice);
  const sentences = [
    expected > 0n && t.job(worthText(expected)),
    spent > 0n && t.spent(worthText(spent)),
    hour > 0n && t.hour(shortCon(hour, language.value), worthText(hour)),
    taskHour > 0n && t.taskHour(shortCon(taskHour, language.value), worthText(taskHour)),
    workersGas > 0n && t.gas(shortCon(workersGas, language.value)),
    (rates.assumed ? t.assumed : t.named)(worthText(ONE_CON)),
    rates.playMoney && t.playMoney,
  ];
  return <p class="note">{sentences.filter(Boolean).join(" ")}</p>;
}
