import type { GroupMember } from "@conun/sdk/internal/storage";
import type { Calls } from "./calls.ts";
import { untilOf } from "./entries.ts";
import type { Inventory, Item } from "./inventory.ts";
import type { Roster } from "./roster.ts";

export interface SpreadParts {
  readonly roster: Roster;
  readonly calls: Calls;
  readonly inventory: Inventory;
  /** Milliseconds since 1970. */
  readonly now: () => number;
  /** Fires when the service stops. */
  readonly signal: AbortSignal;
}

/** How it stands with an entry while members are asked, in the order of its shard. */
export interface Spread {
  readonly item: Item;
  readonly wanted: number;
  /** Members that have it, of those who were asked. */
  held: number;
  /** Members that are fetching it. */
  coming: number;
  /** Whether its turn came to this member. If it did not, enough members ahead of it have been found. */
  isOwn: boolean;
}

/** Milliseconds until a member that is fetching is asked again. */
const AGAIN_MS = 1_000;
/** Milliseconds after which one more member is asked beside slow ones: so many, and one for each kilobyte. */
const SLOW_MS = 30_000;
/** How often that time may pass until an entry is left to the next repair. */
const SLOW_TIMES = 4;

/**
 * Has entries kept by the first members of their shards that take them, and notes how many copies they have.
 *
 * @param reason Entries that are `due` pass over whoever is away; a `repair` leaves them their places until they are gone.
 */
export async function spread(parts: SpreadParts, items: readonly Item[], reason: "due" | "repair"): Promise<Spread[]> {
  const { calls, inventory, now, roster, signal } = parts;
  const { placement } = roster;
  const all = items.map((item) => {
    const bytes = item.entry.kind === "pin" ? item.entry.size : 0;
    const slow = reason === "due" ? (now() - item.since) / (SLOW_MS + bytes / 1000) : 0;
    const left = untilOf(item.entry) < now() / 1000 ? [] : [...placement.ranking(item.shard)];
    return { item, wanted: placement.wanted(item.shard), held: 0, coming: 0, away: 0, isOwn: false, slow, left };
  });
  for (;;) {
    const offers = new Map<GroupMember, (typeof all)[number][]>();
    for (const one of all) {
      const coming = Math.max(0, one.coming - (one.slow >= 1 ? 1 : 0));
      for (let asked = 0; one.held + one.away + coming + asked < one.wanted;) {
        const member = one.left.shift();
        if (member === undefined) break;
        const standing = roster.standing(member);
        if (member.account === roster.self) [one.held, one.isOwn] = [one.held + 1, true];
        else if (standing === "away" && reason === "repair") one.away++;
        else if (standing === "here") {
          offers.set(member, [...(offers.get(member) ?? []), one]);
          asked++;
        }
      }
    }
    if (offers.size === 0) break;
    const offering = [...offers].map(async ([member, some]) => {
      const entries = some.map(({ item }) => item.entry);
      const answers = await calls.offer(member, entries, signal);
      for (const [i, one] of some.entries()) {
        const answer = answers?.[i];
        if (answer === "held" || answer === "coming") one[answer]++;
        else if (answer === undefined && reason === "repair") one.away++;
      }
    });
    await Promise.all(offering);
  }
  signal.throwIfAborted();
  inventory.counted(
    all.map(({ item, wanted, held, coming, isOwn, slow }) => {
      const isOpen = held < wanted && coming > 0 && slow < SLOW_TIMES;
      return { item, copies: held + (isOwn ? 0 : 1), due: isOpen ? AGAIN_MS : null };
    }),
  );
  return all;
}
