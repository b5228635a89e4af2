/** How amounts, orders and codes stand in a terminal. */

import { qrText } from "@conun/cli-kit/internal";
import { formatAmount, type Order, type PayToken, parseAmount } from "@conun/sdk/pay";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { timeText } from "../../output/output.ts";
import { lineOf } from "../economy/act.ts";
import { confirmSpending } from "../job/plan/confirm.ts";

export const symbolOf = (token: PayToken): string => lineOf(token.symbol, 12);

export const amountText = (amount: bigint, token: PayToken): string =>
  `${formatAmount(amount, token)} ${symbolOf(token)}`;

/** An amount above zero, as it was typed. */
export function amountOf(text: string, token: PayToken): bigint {
  const amount = parseAmount(text, { ...token, symbol: symbolOf(token) });
  if (amount === 0n) throw cliError("USAGE", "The amount is zero.", { hint: 'Give a positive amount, such as "1.5".' });
  return amount;
}

/** In quotes, so that it cannot pass for our own words. */
export const quotedText = (text: string): string => JSON.stringify(lineOf(text));

export const orderText = ({ amount, text }: Order, token: PayToken): string =>
  `${amountText(amount, token)}${text === "" ? "" : ` for ${quotedText(text)}`}`;

/** The name is whatever the merchant has chosen: the address stands first. */
export const merchantText = ({ merchant, name }: Pick<Order, "merchant" | "name">): string =>
  name === "" ? merchant : `${merchant}, who calls itself ${quotedText(name)}`;

export const feeText = (feeBps: number): string => `${feeBps / 100} % of each payment`;

/** Milliseconds since 1970. */
export const momentText = (at: number): string => timeText(at / 1000);

/** A code to be copied; where a person watches, for a camera too. */
export const codeText = ({ out }: Context, code: string): string =>
  out.live && process.stdout.isTTY ? `${qrText(code)}\n${code}` : code;

/**
 * Asks whether to do something; a dry run tells it instead.
 *
 * @param what Like "pay 3 CON".
 * @returns False in a dry run.
 */
export async function goesAhead(context: Context, what: string, value: object, expected = false): Promise<boolean> {
  if (isDryRun(context, what, value)) return false;
  await confirmSpending(context, `${what.charAt(0).toUpperCase()}${what.slice(1)}?`, expected);
  return true;
}

/** Whether it is a dry run, which has then been told what it would do. */
export function isDryRun({ dryRun, out }: Context, what: string, value: object): boolean {
  if (dryRun) out.result({ ok: true, dryRun, ...value }, `would ${what}\nnothing was signed or sent (--dry-run)`);
  return dryRun;
}
