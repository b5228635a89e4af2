/** What a hub has to do on the chain. It follows from journal and chain alone, so a kill or a reorganisation loses nothing. */
import { max, min, sum } from "@conun/sdk/internal";
import { hasEnded, isTillOpen, type PurseRow, restOf, spareOf, type TillRow, totalOf } from "./rows.ts";
import type { TokenLimits } from "./settings.ts";

/** What is due although nothing presses: nothing, what is worth its gas, or all. */
export type Due = "none" | "worthwhile" | "all";

function isDue(amount: bigint, due: Due, limits: TokenLimits | undefined): boolean {
  return amount > 0n && (due === "all" || (due === "worthwhile" && amount >= (limits?.leastDeposit ?? 0n) / 10n));
}

export const claimableOf = ({ seen, charged }: PurseRow): bigint =>
  seen === undefined ? 0n : max(0n, min(charged, seen.balance) - seen.claimed);

export const mustGiveBack = (purse: PurseRow): boolean => purse.closed && restOf(purse) > 0n;

export function mustClaim(purse: PurseRow, due: Due, limits: TokenLimits | undefined): boolean {
  // Once for a withdrawal: later payments stay within what it leaves.
  const isLeaving = (purse.seen?.withdrawing ?? 0n) > 0n && purse.seen?.withdrawingSince !== purse.claimedAt;
  const isAtRisk = purse.charged > (purse.seen?.balance ?? 0n) - (purse.seen?.withdrawing ?? 0n);
  return isDue(claimableOf(purse), isLeaving || isAtRisk || purse.closed ? "all" : due, limits);
}

/** What a merchant is owed and can be paid. */
export const takingsOf = (till: TillRow): bigint =>
  till.seen === undefined ? 0n : max(0n, min(totalOf(till), till.seen.covered) - till.seen.paid);

export type LineAct = "collect" | "close" | "giveNotice" | "withdraw";

/** Calls for a line, which succeed or fail together: the hub takes nothing back while a merchant is unpaid. */
export function actsOn(till: TillRow, due: Due, limits: TokenLimits | undefined, chainTime: number): LineAct[] {
  const { seen } = till;
  if (seen === undefined || hasEnded(till)) return [];
  // Cover that a reorganisation took is put back first: after these the line takes none.
  const isWhole = spareOf(till) >= 0n;
  if (till.consent !== undefined && isWhole) return ["close"];
  const collect: LineAct[] = isDue(takingsOf(till), isTillOpen(till) ? due : "all", limits) ? ["collect"] : [];
  if (seen.endsAt !== 0) return chainTime >= seen.endsAt ? [...collect, "withdraw"] : collect;
  const isOver = !isTillOpen(till) && isWhole && seen.covered > 0n && due !== "none";
  return isOver ? [...collect, "giveNotice"] : collect;
}

/** What tills bind of the hub's money, or may at any time. */
export const boundBy = (tills: readonly TillRow[], { cover }: TokenLimits): bigint =>
  sum(tills.map((till) => max(spareOf(till), isTillOpen(till) ? cover : 0n)));

/**
 * What to add to the lines of one token, the emptiest first. A till gets room for as much as it has taken since it was last
 * paid, within the owner's limits, once half of that is used.
 *
 * @param limits Undefined for a token that the hub does not take any more.
 */
export function coversFor(tills: readonly TillRow[], limits: TokenLimits | undefined): Map<TillRow, bigint> {
  const covers = new Map<TillRow, bigint>();
  const live = tills.filter(({ seen }) => seen?.endsAt === 0).sort((a, b) => Number(spareOf(a) - spareOf(b)));
  let free = limits === undefined ? 0n : max(0n, limits.totalCover - boundBy(tills, limits));
  for (const till of live) {
    const [spare, need] = [spareOf(till), till.need ?? 0n];
    let target = 0n;
    if (limits !== undefined && isTillOpen(till)) {
      const bound = max(spare, limits.cover);
      target = min(min(max(max(limits.cover, takingsOf(till)), need), limits.mostCover), bound + free);
      if (2n * spare >= target && (spare >= need || need > target)) continue;
      free -= max(0n, target - bound);
    }
    if (target > spare) covers.set(till, target - spare);
  }
  return covers;
}
