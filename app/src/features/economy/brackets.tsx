import type { Sale } from "@conun/sdk/economy";
import type { JSX } from "preact";
import { dollars } from "../../core/amounts.ts";
import { bracketsOf, filledOf } from "../../core/economy/sale.ts";
import { sale as t } from "../../text/economy/sale.ts";
import { language } from "../../text/language.ts";
import "./sale.css";

interface BracketsProps {
  readonly prices: Sale["prices"];
  /** Dollars that were spent before, and those that are about to be. */
  readonly before: bigint;
  readonly adding: bigint;
}

/** The prices side by side, filled from the left with what the reader spends. */
export function Brackets({ prices, before, adding }: BracketsProps): JSX.Element {
  const usd = (amount: bigint): string => dollars(amount, language.value);
  return (
    <ol class="brackets">
      {bracketsOf(prices).map((one) => {
        const [old, all] = [filledOf(one, before), filledOf(one, before + adding)];
        return (
          <li key={`${one.from}`}>
            <b>{t.perCon(usd(one.price))}</b>
            <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
              <rect class="track" width="1" height="1" />
              <rect class="adding" width={all} height="1" />
              <rect class="before" width={old} height="1" />
            </svg>
            <span>{one.until === undefined ? t.above(usd(one.from)) : t.upTo(usd(one.until))}</span>
          </li>
        );
      })}
    </ol>
  );
}
