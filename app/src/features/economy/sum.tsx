import type { Asset } from "@conun/sdk/internal/economy";
import type { JSX } from "preact";
import { shortAmount } from "../../core/amounts.ts";
import { decimal } from "../../core/format.ts";
import { language } from "../../text/language.ts";

/** An amount of any asset, short; whole on a hover. */
export function Sum({
  amount,
  of: { symbol, decimals },
}: {
  readonly amount: bigint;
  readonly of: Asset;
}): JSX.Element {
  return (
    <span class="amount" title={`${decimal(amount, decimals)} ${symbol}`}>
      {shortAmount(amount, decimals, language.value)}
      <small> {symbol}</small>
    </span>
  );
}
