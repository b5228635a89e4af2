// Who is paid when. Amounts are wei of CON, and times are Unix milliseconds.

import { DAY_MS } from "@conun/sdk/internal";
import { type NodeAccount, nextMidnight, totalOf } from "./balance.ts";
import type { Payment } from "./store.ts";

/** Rows of a list: about 30 kB of calldata. */
export const MAX_ROWS = 32;
/** Units for funding and posting a list, and for a row that pays a new address. */
export const PAYOUT_GAS = { list: 300_000n, row: 65_000n } as const;
/** A row pays this many times its own gas, and a list this many times the rest: together, gas is at most 4 %. */
const GAS_PARTS = 50n;
const REMAINDER_MS = 7 * DAY_MS;
/** A first payout overtakes others that have waited less than this. */
const HEAD_START_MS = 3_600_000;

export interface PayoutPlan {
  readonly payments: readonly Payment[];
  /** Whether this is the day's one list that is sent regardless of its gas. */
  readonly isRemainder: boolean;
}

/** What is worth a list, even if no other node is waiting. @param gasPrice Wei of CON for a unit. */
export const minPayout = (gasPrice: bigint): bigint => PAYOUT_GAS.list * gasPrice * GAS_PARTS;

/** The pause after a list. However many nodes there are, the chain gets at most 28,800 rows a day. */
export const pauseMs = (rows: number): number => Math.max(10_000, rows * 3_000);

/** A node's intervals double until it is paid with all others at midnight UTC. */
function turnOf({ earnsSince = 0, paidAt }: NodeAccount): number {
  if (paidAt === undefined) return earnsSince - HEAD_START_MS;
  return Math.min(paidAt + (paidAt - earnsSince), nextMidnight(paidAt + 1));
}

/** The next list; it has no payments if none is due. */
export function planPayout(
  accounts: Iterable<NodeAccount>,
  gasPrice: bigint,
  remainderAt: number,
  now: number,
): PayoutPlan {
  const waiting = [...accounts].filter((account) => account.due > 0n && turnOf(account) <= now);
  waiting.sort((a, b) => turnOf(a) - turnOf(b));
  const listOf = (some: readonly NodeAccount[]): Payment[] =>
    some.slice(0, MAX_ROWS).map(({ node, due }) => ({ to: node, amount: due }));
  const payments = listOf(waiting.filter(({ due }) => due >= PAYOUT_GAS.row * gasPrice * GAS_PARTS));
  if (totalOf(payments) >= minPayout(gasPrice)) return { payments, isRemainder: false };
  // Identities are free, so payouts that are not worth their gas need a limit of their own.
  const overdue = now < remainderAt + DAY_MS ? [] : waiting.filter((account) => now >= turnOf(account) + REMAINDER_MS);
  return { payments: listOf(overdue), isRemainder: true };
}
