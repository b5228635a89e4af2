import { conText } from "@conun/cli-kit/internal";
import type { Share, TakeoverPlan } from "@conun/contracts/internal/deploy";
import { CON } from "@conun/sdk";
import { networkError } from "../errors.ts";
import type { Seat } from "../folder/seat.ts";
import type { Takeover } from "./allot.ts";

/** Wei that each founder gets as coins: gas for a million jobs. */
export const FOUNDERS_COINS = CON;

/** Whose CON becomes the founders' coins: the members' pot, or where that has too little, the largest holder. */
export function payerOfCoins({ shares }: Takeover, founders: number): Share & { readonly amount: bigint } {
  const needed = FOUNDERS_COINS * BigInt(founders);
  const able = shares.flatMap((share) => ("amount" in share && share.amount >= needed ? [share] : []));
  const largest = () => able.toSorted((a, b) => Number(b.amount - a.amount) || (a.to < b.to ? -1 : 1))[0];
  const payer = able.find(({ to }) => to === "members") ?? largest();
  if (payer !== undefined) return payer;
  throw networkError("FOUNDING_INVALID", `No holder has the ${conText(needed)} that the founders need for gas.`);
}

/** What a network with these founders gives out. Throws `FOUNDING_INVALID`. */
export function planOf(takeover: Takeover, founders: readonly Pick<Seat, "account">[]): TakeoverPlan {
  const payer = payerOfCoins(takeover, founders.length);
  const left = { to: payer.to, amount: payer.amount - FOUNDERS_COINS * BigInt(founders.length) };
  return {
    origin: takeover.block.hash,
    supply: takeover.supply,
    shares: takeover.shares.map((share) => (share === payer ? left : share)),
    coins: founders.map(({ account }) => ({ to: account, amount: FOUNDERS_COINS })),
  };
}
