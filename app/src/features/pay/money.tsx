import { formatAmount, type PayToken } from "@conun/sdk/pay";
import type { JSX } from "preact";
import { parseAmount } from "../../core/amounts.ts";
import { shortHex } from "../../core/format.ts";
import { network } from "../../data/network.ts";
import { worth } from "../../parts/amount.tsx";
import { amountProblem } from "../../wallet/amount-field.tsx";
import "./pay.css";

const isCon = ({ address }: PayToken): boolean => address.toLowerCase() === network().deployment.token.toLowerCase();

/** Any token may call itself anything, also CON: others than CON come with their address. */
export const tokenName = (token: PayToken): string =>
  isCon(token) ? "CON" : `${token.symbol.replace(/\p{C}/gu, "").slice(0, 12)} (${shortHex(token.address)})`;

export const moneyText = (amount: bigint, token: PayToken): string =>
  `${formatAmount(amount, token)} ${tokenName(token)}`;

/** An amount with all of its digits: what is paid is not rounded. */
export function Money({ amount, token }: { readonly amount: bigint; readonly token: PayToken }): JSX.Element {
  const value = isCon(token) ? worth(amount) : undefined;
  return (
    <span class="pay-money">
      {formatAmount(amount, token)} <small>{tokenName(token)}</small>
      {value === undefined ? null : <small> ≈ {value}</small>}
    </span>
  );
}

/** The amount that was typed. Throws what is wrong with it. */
export function typedAmount(text: string, { decimals }: PayToken): bigint {
  const amount = parseAmount(text, decimals) ?? 0n;
  if (amount !== 0n) return amount;
  throw Object.assign(new Error(amountProblem(text)), { hint: "" });
}
