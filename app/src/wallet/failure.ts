import { paysInCon } from "../core/gas.ts";
import { networks } from "../data/network.ts";
import { language } from "../text/language.ts";
import { failureWords as t } from "../text/wallet-failures.ts";

/** What wallets answer by themselves (EIP-1193), and other names of the same thing. */
const SAME: Readonly<Record<string, string>> = {
  "4001": "WALLET_DECLINED",
  ACTION_REJECTED: "WALLET_DECLINED",
  "-32002": "WALLET_BUSY",
  "4902": "WALLET_ELSEWHERE",
  ERC20_INSUFFICIENT_BALANCE: "BALANCE_TOO_LOW",
  NOTHING_TO_REFUND: "NOTHING_TO_WITHDRAW",
  NOTHING_TO_CLAIM: "NOTHING_TO_WITHDRAW",
  ALREADY_CLAIMED: "NOTHING_TO_WITHDRAW",
  UNBONDING_UNKNOWN: "NOTHING_TO_WITHDRAW",
};

type Known = "ACCOUNT_CHANGED" | "WALLET_GONE" | "POCKET_GONE";

/** A failure in the reader's words, as pages show them. */
export class Failure extends Error {
  readonly hint: string;

  constructor(code: Known) {
    super(t[code]);
    this.hint = t[`${code}_hint`];
  }
}

/** The browser does not have the wallet or the pocket any more that was used. */
export class Gone extends Failure {}

export const isGone = (error: unknown): error is Gone => error instanceof Gone;

const said = (message: string, hint: string): Error => Object.assign(new Error(message), { hint });

/** What went wrong with a wallet or a payment, in plain words where there are some, else as the SDK says it. */
export function inWords(error: unknown): Error {
  if (error instanceof Failure) return error;
  const { code, message } = (error ?? {}) as { readonly code?: unknown; readonly message?: unknown };
  const looked = networks.value;
  const lacksCon = code === "GAS_TOO_LOW" && looked.state === "ready" && paysInCon(looked.chosen);
  const name = lacksCon ? "BALANCE_TOO_LOW" : (SAME[String(code)] ?? String(code));
  const words = t as Readonly<Record<string, string | undefined>>;
  const known = words[name];
  if (known !== undefined) return said(known, words[`${name}_hint`] ?? "");
  // What has no code was written for the reader, in the reader's language.
  if (error instanceof Error && "hint" in error && (code === undefined || language.value === "en")) return error;
  return said(t.other, typeof message === "string" ? message : "");
}
