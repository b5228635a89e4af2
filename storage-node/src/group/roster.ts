import { type GroupMember, type GroupOptions, isHttpAddress, type StorageLogger } from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import { Placement } from "./placement.ts";

/** One that is away keeps its places for a while, so that a restart moves no data; one that is gone has lost them. */
export type Standing = "here" | "away" | "gone";

const COPIES = 3;
const AWAY_SECONDS = 600;

/** Who is a member, and who of them answers. Each one counts as here until it has failed. */
export class Roster {
  readonly self: Hex;
  readonly #options: GroupOptions;
  readonly #logger: StorageLogger;
  /** Since when members do not answer, in steady milliseconds. */
  readonly #silent = new Map<Hex, number>();
  /** By what each member tells its present start from earlier ones. */
  readonly #starts = new Map<Hex, string>();
  #listed = "";
  #placement = new Placement([], 1);

  constructor(options: GroupOptions, logger: StorageLogger) {
    this.self = lower(options.self);
    this.#options = options;
    this.#logger = logger;
  }

  get placement(): Placement {
    return this.#placement;
  }

  get others(): readonly GroupMember[] {
    return this.#placement.members.filter(({ account }) => account !== this.self);
  }

  /** Text that changes when a member comes, goes, moves, falls silent or starts anew. */
  get state(): string {
    const states = this.others.map((member) => `${this.standing(member)} ${this.#starts.get(member.account)}`);
    return `${this.#listed} ${states}`;
  }

  /** Takes over the present list of members. Throws what `members` throws; the last list holds then. */
  refresh(): void {
    const given = this.#options.members();
    const listed = given.map(({ account, url }) => `${account} ${url}`).join(" ");
    if (listed === this.#listed) return;
    this.#listed = listed;
    const members = new Map<Hex, GroupMember>();
    for (const { account, url } of given) {
      if (isHttpAddress(url)) members.set(lower(account), { account: lower(account), url });
      else this.#logger.warn("a validator has no http(s) address, and is left out", { account });
    }
    this.#placement = new Placement([...members.values()], this.#options.copies ?? COPIES);
    for (const known of [this.#silent, this.#starts]) {
      for (const account of known.keys()) if (!members.has(account)) known.delete(account);
    }
  }

  find(account: Hex | undefined): GroupMember | undefined {
    return this.#placement.members.find((member) => member.account === account);
  }

  standing({ account }: GroupMember): Standing {
    const since = this.#silent.get(account);
    if (since === undefined) return "here";
    return performance.now() - since < (this.#options.awaySeconds ?? AWAY_SECONDS) * 1000 ? "away" : "gone";
  }

  /** The other members that answer, in the order in which they keep a shard. */
  reachable(shard: number): GroupMember[] {
    return this.#placement.ranking(shard).filter(({ account }) => account !== this.self && !this.#silent.has(account));
  }

  answered({ account }: GroupMember, start: string): void {
    this.#starts.set(account, start);
    if (this.#silent.delete(account)) this.#logger.info("a validator is back", { account });
  }

  failed({ account, url }: GroupMember, error: unknown): void {
    if (this.#silent.has(account)) return;
    this.#silent.set(account, performance.now());
    this.#logger.info("a validator is unreachable", { account, url, error });
  }

  /** Notes that a member has asked this one; true if that shows that it has started anew. */
  askedBy({ account }: GroupMember, start: string): boolean {
    const isNew = this.#starts.get(account) !== start;
    this.#starts.set(account, start);
    return isNew;
  }
}

const lower = (account: Hex): Hex => account.toLowerCase() as Hex;
