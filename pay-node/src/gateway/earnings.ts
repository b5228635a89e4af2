import { CON } from "@conun/sdk";
import { coinsPerConOf } from "@conun/sdk/protocol";
import type { Seller, Takings } from "../seller/seller.ts";
import type { Records } from "./records.ts";

/** What a gateway has taken and spent since its books began. */
export interface Earnings extends Takings {
  /** Jobs that are settled, and the wei of CON that they cost. */
  readonly settled: { readonly jobs: number; readonly spent: bigint };
  /** Jobs that are not, and their budgets, of which most comes back. */
  readonly open: { readonly jobs: number; readonly budget: bigint };
  /** Wei of CON: all takings at their rates, less settled jobs, and less gas where the chain's coin has a known worth. */
  readonly earned: bigint;
}

export function earningsOf(seller: Seller, records: Records): Earnings {
  const { tokens, gas } = seller.takings();
  const { chainId, money } = seller.conun.client;
  const coinsPerCon = coinsPerConOf(chainId, money);
  const [settled, jobs] = [records.settled(), records.jobs()];
  const taken = tokens.reduce((sum, { token, amount }) => sum + (amount * CON) / token.perCon, 0n);
  const open = { jobs: jobs.length, budget: jobs.reduce((sum, { budget }) => sum + budget, 0n) };
  const earned = taken - settled.spent - (coinsPerCon === undefined ? 0n : (gas * CON) / coinsPerCon);
  return { tokens, gas, settled, open, earned };
}
