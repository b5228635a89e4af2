import { setImmediate as nextTurn } from "node:timers/promises";
import type { Hex } from "@conun/sdk";
import { DAY_MS } from "@conun/sdk/internal";
import { decodeOrder } from "@conun/sdk/internal/pay";
import type { Journal, PaymentRow } from "./journal.ts";
import type { KeeperParts } from "./keeper.ts";
import { hasEnded } from "./rows.ts";

/** Rows between which other requests get their turn. */
const BATCH = 200;

/** What a device knew when it last synchronised. */
interface Synced {
  /** Milliseconds since 1970. */
  readonly at: number;
  /** Of a payment channel: the payments whose outcome it did not know. */
  readonly open?: readonly Hex[];
  /** Of a POS terminal: how many of its payments it had. */
  readonly heard?: number;
}

const syncedOf = (journal: Journal, id: Hex): Synced => JSON.parse(journal.note(`synced ${id}`) ?? '{"at":0}');

/** Records what a device knows; once a day, so that synchronising rarely writes. */
export function noteSync({ journal, settings }: KeeperParts, id: Hex, known: Omit<Synced, "at">): void {
  const at = Math.floor(settings.now());
  if (Math.abs(at - syncedOf(journal, id).at) >= DAY_MS)
    journal.putNote(`synced ${id}`, JSON.stringify({ at, ...known }));
}

/** The number up to which payments of a POS terminal may have been deleted. */
export const prunedUpTo = (journal: Journal, till: Hex): number => Number(journal.note(`pruned ${till}`) ?? 0);

/**
 * Deletes the cancellations of closed channels, and old payments that cannot be replayed and that both sides know.
 * Claims and totals come from the rows of channels and terminals, which stay.
 */
export async function prune({ journal, settings, watcher, signal }: KeeperParts): Promise<void> {
  // By both clocks: one that is wrong deletes nothing.
  const now = Math.min(settings.now(), (watcher.at?.head.timestamp ?? 0) * 1000);
  const cutoff = now - settings.keepDays * DAY_MS;
  const isOver = ({ id, purse: purseId, till: tillId, number, order, at }: PaymentRow): boolean => {
    const [purse, till] = [journal.purses.get(purseId), journal.tills.get(tillId)];
    const payer = syncedOf(journal, purseId);
    // A day later, because a payment may overtake the synchronisation that was sent before it.
    const payerKnows = payer.at > at + DAY_MS && payer.open?.includes(id) === false;
    const merchantKnows = (syncedOf(journal, tillId).heard ?? 0) >= number;
    return (
      (payerKnows || purse?.closed === true) &&
      (merchantKnows || (till !== undefined && hasEnded(till))) &&
      decodeOrder(order).expires * 1000 < now - DAY_MS
    );
  };

  for (const id of journal.channelsWithCancellations()) {
    if (journal.purses.get(id)?.closed !== true) continue;
    journal.dropCancellations(id);
    await nextTurn(undefined, { signal });
  }
  for (let after = 0; ;) {
    const rows = journal.oldestPayments(after, BATCH);
    const old = rows.filter(({ at }) => at < cutoff);
    for (const payment of old.filter(isOver)) {
      journal.dropPayment(payment.id);
      journal.putNote(`pruned ${payment.till}`, Math.max(payment.number, prunedUpTo(journal, payment.till)));
    }
    if (old.length === 0) return journal.durable();
    after = rows.at(-1)?.rowid as number;
    await nextTurn(undefined, { signal });
  }
}
