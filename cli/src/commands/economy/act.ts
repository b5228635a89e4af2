import { failure, type Hex } from "@conun/sdk";
import type { Asset } from "@conun/sdk/internal/economy";
import type { Conun } from "@conun/sdk/node";
import { formatUnits } from "ethers";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { confirmSpending } from "../job/plan/confirm.ts";

/** What a command that sends something says. */
export interface Said {
  readonly value: Readonly<Record<string, unknown>>;
  readonly text: string;
}

/**
 * Asks, sends, and says what came of it; with --dry-run it says what would be sent.
 *
 * @param question What is asked before; nothing is asked where nothing is given away.
 * @param would What would happen, or how to find that out.
 */
export async function act(
  context: Context,
  {
    question,
    would,
  }: { readonly question?: string; readonly would: string | ((client: Conun["client"]) => Promise<string>) },
  send: (conun: Conun) => Promise<Said>,
): Promise<void> {
  if (context.dryRun) {
    const text = typeof would === "string" ? would : await foreseen(context, would);
    return context.out.result({ ok: true, dryRun: true, would: text }, `${text}\nnothing was sent (--dry-run)`);
  }
  await using conun = await connect(context, { signer: "required" });
  if (question !== undefined) await confirmSpending(context, question);
  const { value, text } = await send(conun);
  context.out.result({ ok: true, ...value }, text);
}

async function foreseen(context: Context, ask: (client: Conun["client"]) => Promise<string>): Promise<string> {
  await using conun = await connect(context, { signer: "optional" });
  return await ask(conun.client); // before it is disconnected
}

/** An amount of an asset for people. */
export const amountText = ({ decimals, symbol }: Asset, amount: bigint): string =>
  `${formatUnits(amount, decimals).replace(/\.0$/, "")} ${symbol}`;

/** Dollars for people, out of their 18 decimals. */
export function dollarText(amount: bigint): string {
  const [whole = "0", part = "0"] = formatUnits(amount, 18).split(".");
  return `$${whole.replace(/\B(?=(\d{3})+$)/g, ",")}${part === "0" ? "" : `.${part}`}`;
}

/** Characters of a stranger's text that a line shows. */
const SHOWN = 200;

/** What a stranger says, on one line: nothing in it may command the terminal. */
export const lineOf = (text: string, most = SHOWN): string => {
  const line = text.replace(/\p{C}+/gu, " ").trim();
  return line.length > most ? `${line.slice(0, most)}...` : line;
};

/** An id of 32 bytes. @throws ConunError `ARGUMENT_INVALID`. */
export function idOf(text: string, what: string): Hex {
  if (/^0x[0-9a-fA-F]{64}$/.test(text)) return text as Hex;
  throw failure("ARGUMENT_INVALID", `"${text}" is not a ${what} id: expected 0x and 64 hexadecimal digits.`);
}
