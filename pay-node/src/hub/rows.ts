/** What a hub knows of purses and tills, and what follows from it. */
import type { Hex } from "@conun/sdk";
import { max } from "@conun/sdk/internal";
import type { ChannelView, LineTotal, LineView } from "@conun/sdk/internal/pay";
import type { Channel, Line } from "@conun/sdk/pay";

interface Row<View> {
  readonly id: Hex;
  /** Its device's. */
  readonly publicKey: Hex;
  /** Not stored: what the hub shares with the device; what the chain said, and when in unix seconds. */
  secret?: Hex;
  seen?: View;
  seenAt?: number;
}

export interface PurseRow extends Row<ChannelView> {
  readonly channel: Channel;
  /** The sum of its payments: what the hub claims. */
  charged: bigint;
  /** The highest voucher. */
  ceiling: bigint;
  signature: Hex;
  closed: boolean;
  /** Not stored: the beginning of the last withdrawal at which the hub has claimed. */
  claimedAt?: number;
}

export interface TillRow extends Row<LineView> {
  readonly line: Line;
  /** Milliseconds since 1970. */
  readonly openedAt: number;
  payments: number;
  best: LineTotal | undefined;
  stopped: boolean;
  /** To close the line at its total. */
  consent: Hex | undefined;
  /** Not stored: room that was asked for. */
  need?: bigint;
  /** Not stored: transactions to close it that were estimated and then reverted. */
  failedCloses?: number;
}

export const totalOf = ({ best }: TillRow): bigint => best?.total ?? 0n;

/** The running total up to which a purse's payments can be claimed, whatever its payer does next. */
export const fundsOf = ({ seen }: PurseRow): bigint =>
  seen === undefined ? 0n : max(0n, seen.safeBalance - seen.withdrawing);

/** What is the payer's, in the newest block. */
export const restOf = ({ seen, charged }: PurseRow): bigint =>
  seen === undefined ? 0n : max(0n, seen.balance - max(charged, seen.claimed));

/** The chain knows more than the journal where that is an old copy: its totals must not go on. */
export const isPurseOpen = ({ closed, seen, charged }: PurseRow): boolean =>
  !closed && (seen?.claimed ?? 0n) <= charged;

export const isTillOpen = (till: TillRow): boolean =>
  !till.stopped && (till.seen?.endsAt ?? 0) === 0 && (till.seen?.paid ?? 0n) <= totalOf(till);

/** What may still be guaranteed. */
export const roomOf = (till: TillRow): bigint =>
  isTillOpen(till) ? max(0n, (till.seen?.safeCovered ?? 0n) - totalOf(till)) : 0n;

/** The hub's own money in a line; below zero where a reorganisation has taken cover away. */
export const spareOf = (till: TillRow): bigint =>
  (till.seen?.covered ?? 0n) - max(totalOf(till), till.seen?.paid ?? 0n);

export const hasEnded = ({ seen }: TillRow): boolean =>
  seen !== undefined && seen.endsAt !== 0 && seen.covered === seen.paid;
