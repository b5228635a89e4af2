import { FOUNDERS_COINS, payerOfCoins, type Takeover } from "@conun/network-node/internal";
import type { Address } from "@conun/sdk";
import { conText, count, pairs, table, timeText } from "../../../output/output.ts";

type Shares = Takeover["shares"];

/** Lines of the members' pot that are shown. */
const SHOWN = 30;

/** Wei of some shares that are free, and that are locked. */
function sumsOf(shares: Shares): Readonly<Record<"free" | "locked", bigint>> {
  const sums = { free: 0n, locked: 0n };
  for (const share of shares) {
    if ("amount" in share) sums.free += share.amount;
    else sums.locked += share.lock.total - share.lock.released;
  }
  return sums;
}

function sumsText({ free, locked }: ReturnType<typeof sumsOf>): string {
  return locked === 0n ? conText(free) : `${conText(free)}, and locked ${conText(locked)}`;
}

function potText({ potted }: Takeover): string {
  if (potted.length === 0) return "";
  const lines = table(potted.slice(0, SHOWN), {
    "to the validators' shared funds": ({ amount }) => conText(amount),
    of: ({ address }) => address,
    what: ({ what }) => what,
  });
  return `\n\n${lines}${potted.length > SHOWN ? `\nand ${potted.length - SHOWN} more: see --output json` : ""}`;
}

/** What a takeover comes to, and what these accounts get. */
export function summaryOf(takeover: Takeover, asked: readonly Address[] = []) {
  const { chainId, block, token, decimals, supply, shares, potted } = takeover;
  const sumsFor = (who: string) => sumsOf(shares.filter(({ to }) => to === who.toLowerCase()));
  const owned = shares.filter(({ to }) => to !== "members");
  const owners = { accounts: new Set(owned.map(({ to }) => to)).size, ...sumsOf(owned) };
  const pot = sumsFor("members");
  const accounts = asked.map((account) => ({ account, ...sumsFor(account) }));
  const rows = pairs([
    ["block", `${block.number} of chain ${chainId}, ${timeText(block.time)}`],
    ["hash", block.hash],
    ["token", `${token}, ${decimals} decimals`],
    ["supply", conText(supply)],
    [count(owners.accounts, "account"), sumsText(owners)],
    ["shared funds", sumsText(pot)],
  ]);
  const each = accounts.map((one) => `\n${one.account} gets ${sumsText(one)}`).join("");
  const value = { chainId, block, token, decimals, supply, owners, pot, potted, accounts };
  return { value, text: `${rows}${each}${potText(takeover)}` };
}

/** Where the founders' gas comes from. Throws `FOUNDING_INVALID` if from nowhere. */
export function coinsText(takeover: Takeover, founders: number): string {
  const { to } = payerOfCoins(takeover, founders);
  const from = to === "members" ? "the validators' shared funds" : `the balance of the largest holder, ${to}`;
  return `For gas, ${conText(FOUNDERS_COINS)} for each of ${count(founders, "founder")} comes out of ${from}.`;
}
