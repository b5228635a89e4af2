import type { Signal } from "@preact/signals";
import type { JSX } from "preact";
import { isAmbiguous, parseAmount } from "../core/amounts.ts";
import { meWords as t } from "../text/me.ts";
import { Field } from "./field.tsx";
import "./wallet.css";

/** What there is to choose from. */
export interface Stock {
  /** In the least unit of CON or of the chain's own coin. */
  readonly wei: bigint;
  /** The same as it is typed. */
  readonly text: string;
  readonly coin: string;
}

/** Why a text is not read as an amount. */
export const amountProblem = (text: string): string => (isAmbiguous(text) ? t.amountAmbiguous : t.amountWrong);

/** The wei that a text stands for, or what is wrong with it as a text. */
export function readAmount(text: string, most?: Stock): bigint | string {
  const amount = parseAmount(text) ?? 0n;
  if (amount === 0n) return amountProblem(text);
  return most !== undefined && amount > most.wei ? t.amountMuch(`${most.text} ${most.coin}`) : amount;
}

interface AmountFieldProps {
  readonly typed: Signal<string>;
  readonly wrong: string | undefined;
  readonly most?: Stock | undefined;
}

/** Where an amount is typed, with a click for all that there is. */
export function AmountField({ typed, wrong, most }: AmountFieldProps): JSX.Element {
  const set = (value: string): void => {
    typed.value = value;
  };
  const field = <Field label={t.amount} inputMode="decimal" value={typed.value} wrong={wrong} onInput={set} />;
  if (most === undefined) return field;
  return (
    <div class="amount-field">
      {field}
      <button type="button" class="button quiet small" onClick={() => set(most.text)}>
        {t.all}
      </button>
    </div>
  );
}
