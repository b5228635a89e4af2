import type { JSX } from "preact";
import { exactAmount } from "../core/amounts.ts";
import { network } from "../data/network.ts";
import { worth } from "../parts/amount.tsx";
import { language } from "../text/language.ts";

const DECIMALS = 18;

interface ExactProps {
  readonly amount: bigint;
  /** CON if left out; `"coin"` is the chain's native token. */
  readonly of?: "coin" | { readonly symbol: string; readonly decimals: number };
}

/** The amount that a user confirms, with every digit. Balances and estimates are rounded instead: see `Con`. */
export function Exact({ amount, of }: ExactProps): JSX.Element {
  const { symbol, decimals } =
    typeof of === "object" ? of : { symbol: of === "coin" ? (network().coin ?? "ETH") : "CON", decimals: DECIMALS };
  const value = of === undefined ? worth(amount) : undefined;
  return (
    <span>
      {exactAmount(amount, decimals, language.value)}
      <small> {symbol}</small>
      {value === undefined ? null : <small class="worth"> ≈ {value}</small>}
    </span>
  );
}
