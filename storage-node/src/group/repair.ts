import { setTimeout as sleep, setImmediate as yieldTurn } from "node:timers/promises";
import type { GroupMember } from "@conun/sdk/internal/storage";
import { type Item, PAGE } from "./inventory.ts";
import { SHARDS } from "./placement.ts";
import { type SpreadParts, spread } from "./spread.ts";

export interface RepairParts extends SpreadParts {
  /** Milliseconds for which content stays that has enough copies without this member. */
  readonly surplusMs: number;
}

/** Entries that may wait for copies before a repair offers more: it goes at the pace of those who fetch. */
const MAX_WAITING = 2 * PAGE;
/** Milliseconds after which a shard that differs is tried again although nothing has changed: longer each time. */
const RETRY = { firstMs: 60_000, factor: 4, longestMs: 3_600_000 } as const;

/** A shard that was gone through. */
interface Look {
  /** All that the outcome depended on. */
  readonly view: string;
  /** Milliseconds since 1970 from which on it is gone through again all the same. */
  again: number;
  readonly pauseMs: number;
}

/**
 * Compares the shards of this member with the others' by their digests, and offers the entries of those that differ. Nobody asks
 * for what it lacks: it is offered by who has it. Nothing of a repair has to be remembered, for the digests tell what is left.
 */
export class Repair {
  readonly #parts: RepairParts;
  readonly #looks = new Map<number, Look>();
  #state = "";
  /** Where a round begins: where the last one was broken off. */
  #next = 0;

  constructor(parts: RepairParts) {
    this.#parts = parts;
  }

  /**
   * One round. It is broken off when something changes among the members.
   *
   * @returns The state of the roster for which all was gone through; undefined if it was broken off.
   */
  async round(): Promise<string | undefined> {
    const { inventory, roster, signal } = this.#parts;
    const digests = await this.#compare();
    const { state } = roster;
    if (state !== this.#state) this.#looks.clear();
    this.#state = state;
    const looks = new Map<number, Look>();
    let items: Item[] = [];
    const offer = async (): Promise<void> => {
      while (inventory.hasWaiting(MAX_WAITING)) await sleep(100, undefined, { signal });
      await this.#offer(items, looks);
      items = [];
    };
    for (const shard of [...SHARDS.slice(this.#next), ...SHARDS.slice(0, this.#next)]) {
      this.#next = shard;
      if (roster.state !== state) return undefined;
      const look = this.#look(shard, digests);
      if (look === undefined) continue;
      looks.set(shard, look);
      if (look.isAlike) await yieldTurn(undefined, { signal });
      else {
        for (const page of inventory.pages(shard)) {
          if (items.length + page.length > PAGE) await offer();
          items.push(...page);
        }
      }
    }
    await offer();
    for (const [shard, look] of looks) this.#looks.set(shard, look);
    return state;
  }

  /** The digests that the members have of shards which they are to keep and of which something is here. */
  async #compare(): Promise<Map<string, string>> {
    const { calls, inventory, roster, signal } = this.#parts;
    const shared = new Map(roster.others.map(({ account }) => [account, [] as number[]]));
    for (const shard of SHARDS) {
      if (shard % 64 === 0) await yieldTurn(undefined, { signal });
      if (inventory.tally(shard, roster.placement.wanted(shard)).objects === 0) continue;
      for (const { account } of this.#keepers(shard)) shared.get(account)?.push(shard);
    }
    const digests = new Map<string, string>();
    const asking = roster.others
      .filter((member) => roster.standing(member) === "here")
      .map(async (member) => {
        const shards = shared.get(member.account) ?? [];
        const told = (await calls.compare(member, shards, signal)) ?? [];
        for (const [i, digest] of told.entries()) digests.set(`${member.account} ${shards[i]}`, digest);
      });
    await Promise.all(asking);
    return digests;
  }

  #keepers(shard: number): GroupMember[] {
    const { roster } = this.#parts;
    const ranking = roster.placement.ranking(shard).filter((member) => roster.standing(member) !== "gone");
    return ranking.slice(0, roster.placement.wanted(shard));
  }

  /** Undefined if there is nothing new about a shard. One that is alike at all its keepers needs no offers. */
  #look(shard: number, digests: ReadonlyMap<string, string>): (Look & { readonly isAlike: boolean }) | undefined {
    const { inventory, now, roster } = this.#parts;
    const { objects, due, digest } = inventory.tally(shard, roster.placement.wanted(shard));
    if (objects === 0) return undefined;
    const keepers = this.#keepers(shard).filter((member) => roster.standing(member) === "here");
    const told = keepers.map(({ account }) => (account === roster.self ? digest : digests.get(`${account} ${shard}`)));
    const [view, last] = [`${digest} ${due} ${told}`, this.#looks.get(shard)];
    if (last?.view === view && now() < last.again) return undefined;
    const isAlike = keepers.some(({ account }) => account === roster.self) && told.every((other) => other === digest);
    if (isAlike) inventory.countedAll(shard, keepers.length);
    const pauseMs = last?.view === view ? Math.min(RETRY.longestMs, last.pauseMs * RETRY.factor) : RETRY.firstMs;
    return { view, again: isAlike ? Infinity : now() + pauseMs, pauseMs, isAlike };
  }

  /**
   * Content is given up only when enough members ahead of this one have just said that they have it: so no two give it up for
   * each other.
   */
  async #offer(items: readonly Item[], looks: ReadonlyMap<number, Look>): Promise<void> {
    const { inventory, now, surplusMs } = this.#parts;
    for (const { item, wanted, held, isOwn } of await spread(this.#parts, items, "repair")) {
      if (isOwn || held < wanted) continue;
      const look = looks.get(item.shard);
      if (now() >= item.since + surplusMs) inventory.release(item);
      else if (look !== undefined) look.again = Math.min(look.again, item.since + surplusMs);
    }
  }
}
