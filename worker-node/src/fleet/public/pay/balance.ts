// How a node's money moves. Amounts are wei of CON, and times are Unix milliseconds.
import type { Address } from "@conun/sdk";
import { DAY_MS, min, sum } from "@conun/sdk/internal";
import { shareOf } from "@conun/sdk/protocol";

export const HOLD_BACK = { percent: 50, days: 14 } as const;

/** Forfeits are owed to this address, for which nobody has a key. Paying it burns them. */
export const BURN_ADDRESS: Address = "0x000000000000000000000000000000000000dEaD";

/** What is held back of one day's earnings. */
interface Held {
  readonly until: number;
  readonly amount: bigint;
}

export interface NodeAccount {
  readonly node: Address;
  readonly checksPassed: number;
  /** In batches that the market has paid. */
  readonly tasks: number;
  readonly held: readonly Held[];
  readonly due: bigint;
  readonly paid: bigint;
  /** When it last passed a check or earned something. */
  readonly seenAt: number;
  readonly earnsSince?: number | undefined;
  readonly paidAt?: number | undefined;
  readonly excludedAt?: number | undefined;
  readonly excludedFor?: string | undefined;
  /** For that exclusion, as JSON. */
  readonly evidence?: string | undefined;
}

export const totalOf = (items: readonly { readonly amount: bigint }[]): bigint =>
  sum(items.map(({ amount }) => amount));

export const owedTo = ({ due, held }: NodeAccount): bigint => due + totalOf(held);

export const lessShare = (amount: bigint, percent: number): bigint => amount - shareOf(amount, percent / 100);

export const nextMidnight = (time: number): number => Math.ceil(time / DAY_MS) * DAY_MS;

interface Earning {
  readonly amount: bigint;
  readonly tasks: number;
  /** The hold-back counts from the work, so a restored journal releases it on the same day as the lost one did. */
  readonly recordedAt: number;
}

/** Forfeits are held back in full, so that they cover the losses that their nodes' open results may still cause. */
export function credited(account: NodeAccount, { amount, tasks, recordedAt }: Earning, now: number): NodeAccount {
  const until = nextMidnight(recordedAt + HOLD_BACK.days * DAY_MS);
  const kept = account.node === BURN_ADDRESS ? amount : (amount * BigInt(HOLD_BACK.percent)) / 100n;
  const thatDay = { until, amount: kept + totalOf(account.held.filter((day) => day.until === until)) };
  return {
    ...account,
    tasks: account.tasks + tasks,
    held: [...account.held.filter((day) => day.until !== until), thatDay],
    due: account.due + amount - kept,
    seenAt: now,
    earnsSince: account.earnsSince ?? now,
  };
}

/** Takes up to an amount from what is held back, the oldest first. */
export function debited(account: NodeAccount, amount: bigint): NodeAccount {
  let rest = amount;
  const held = account.held.map((day) => {
    const taken = min(rest, day.amount);
    rest -= taken;
    return { ...day, amount: day.amount - taken };
  });
  return { ...account, held: held.filter((day) => day.amount > 0n) };
}

/** Makes due what was held back until a time. */
export function released(account: NodeAccount, time: number): NodeAccount {
  const ended = account.held.filter(({ until }) => until <= time);
  return { ...account, held: account.held.filter(({ until }) => until > time), due: account.due + totalOf(ended) };
}

/** A payout exceeds what is due after an exclusion, or if the journal is a backup. Future work does not repay that. */
export function paidOut(account: NodeAccount, amount: bigint, now: number): NodeAccount {
  const before = amount > account.due ? released(account, now) : account;
  return { ...before, due: before.due - min(before.due, amount), paid: before.paid + amount, paidAt: now };
}
