/** When a till may say "paid": docs/design/pay.md. Times are unix seconds. */
import { max, min } from "../../protocol/amounts.ts";
import { payError } from "../errors.ts";
import type { TillHead } from "./book.ts";

const DAY = 86_400;
/** How long a look at the chain is good for. A hub's notice takes 90 days, which leaves 60 to collect. */
export const LOOK_LASTS = 30 * DAY;
export const NOTICE = 90 * DAY;

export type Books = Pick<TillHead, "shown" | "best" | "seen" | "last" | "stopped">;

export const isEnding = ({ seen, last }: Books): boolean => last !== undefined || (seen?.endsAt ?? 0) !== 0;

/** A clock that was set back by more than a day says nothing about how old a look is. */
const isFresh = ({ seen }: Books, now: number): boolean =>
  seen !== undefined && now <= seen.at + LOOK_LASTS && now >= seen.at - DAY;

/** The total up to which a guarantee is sure to be paid: the cover while the line cannot end, else what has arrived. */
export function sureUpTo(books: Books, now: number): bigint {
  const { seen } = books;
  if (seen === undefined) return 0n;
  return isFresh(books, now) && !isEnding(books) ? seen.safeCovered : seen.safePaid;
}

/** What it can still take, less the fee, without another look at the chain. */
export const roomOf = (books: Books, now: number): bigint =>
  max(0n, sureUpTo(books, now) - max(books.shown, books.best?.total ?? 0n));

/** What is guaranteed and covered, and has not been paid out. */
export const takingsOf = ({ best, seen }: Books): bigint =>
  seen === undefined ? 0n : max(0n, min(best?.total ?? 0n, seen.covered) - seen.paid);

/** Why there is too little room. */
export function whyShort(books: Books, now: number): Error {
  if (isEnding(books) || books.stopped) return payError("PAY_CLOSED", "The terminal is closing or closed.");
  if (!isFresh(books, now)) return payError("PAY_TILL_STALE", "The terminal has been offline for too long.");
  const details = { room: roomOf(books, now) };
  return payError("PAY_COVER_SHORT", "The hub's known collateral does not cover this.", { details });
}

/** Why one more sale, of so much less the fee, must not be called paid; undefined if it may. */
export function whyUnpaid(books: Books, net: bigint, now: number): Error | undefined {
  const shown = books.shown + net;
  if (shown > (books.best?.total ?? 0n)) {
    return payError("PAY_GUARANTEE_INVALID", "The hub's highest total is less than this plus earlier sales.");
  }
  return shown > sureUpTo(books, now) ? whyShort(books, now) : undefined;
}
