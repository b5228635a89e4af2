import type { IncomingHttpHeaders } from "node:http";
import type { NetworkLookup } from "@conun/sdk/internal/pools";
import {
  type GroupMember,
  type GroupStatus,
  type StorageLogger,
  type StorageServiceOptions,
  storageError,
} from "@conun/sdk/internal/storage";
import type { CID } from "multiformats/cid";
import { Funding } from "../funding/funding.ts";
import type { HeliaStorage, Opened } from "../helia-storage.ts";
import type { OutputUploads } from "../output-uploads.ts";
import { DEFAULT_QUOTA, UNPINNED_SECONDS } from "../settings.ts";
import type { Answer, Answers, Calls } from "./calls.ts";
import type { Entry } from "./entries.ts";
import { Intake } from "./intake.ts";
import { Inventory } from "./inventory.ts";
import { SHARDS, shardOfContent } from "./placement.ts";
import type { Reader } from "./reader.ts";
import type { Roster } from "./roster.ts";
import { Scrub } from "./scrub.ts";
import { secondCopy } from "./second-copy.ts";
import { Upkeep, type UpkeepParts } from "./upkeep.ts";

export interface GroupParts extends Opened {
  readonly node: HeliaStorage;
  readonly uploads: OutputUploads;
  /** Undefined if the service has no connection to the chain. */
  readonly chain: NetworkLookup | undefined;
  readonly roster: Roster;
  readonly reader: Reader;
  readonly logger: StorageLogger;
  /** Milliseconds since 1970. */
  readonly now: () => number;
}

const COMPARE_SECONDS = 120;
/** Members that a manifest URI names. */
const NAMED = 3;

/** A storage service as a member of a group: `docs/design/decisions/storage.md`. */
export class Group {
  readonly funding: Funding | undefined;
  readonly #parts: GroupParts & UpkeepParts;
  readonly #intake: Intake;
  readonly #stopping = new AbortController();
  #upkeep: Upkeep | undefined;
  #loneReceipts = 0;

  constructor(parts: GroupParts, calls: Calls, options: StorageServiceOptions) {
    const { group, retention, quotaBytes = DEFAULT_QUOTA } = options;
    const inventory = new Inventory(parts.ledger, parts.now);
    const { chain, files } = parts;
    const { signal } = this.#stopping;
    this.funding = chain && new Funding({ ...parts, chain, quotaBytes, isOpenNetwork: group?.isOpenNetwork, signal });
    files.eviction = this.funding;
    const shared = { ...parts, calls, inventory, funding: this.funding, signal };
    this.#parts = {
      ...shared,
      scrub: new Scrub(parts.ledger, parts.files),
      compareMs: (group?.compareSeconds ?? COMPARE_SECONDS) * 1000,
      surplusMs: (retention?.unpinnedSeconds ?? UNPINNED_SECONDS) * 1000,
    };
    this.#intake = new Intake({ ...shared, quotaBytes });
  }

  /** Call it once the service listens: the others answer a member that has started with offers. */
  start(): void {
    this.#upkeep ??= new Upkeep(this.#parts);
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await Promise.all([this.#upkeep?.stopped(), this.#intake.stopped(), this.funding?.stopped()]);
  }

  status(): GroupStatus {
    const { inventory, roster } = this.#parts;
    const { placement } = roster;
    const tallies = SHARDS.map((shard) => inventory.tally(shard, placement.wanted(shard)));
    return {
      self: roster.self,
      copies: placement.copies,
      objects: tallies.reduce((sum, { objects }) => sum + objects, 0),
      underCopied: tallies.reduce((sum, { underCopied }) => sum + underCopied, 0),
      lastRepair: this.#upkeep?.lastRepair ?? null,
      loneReceipts: this.#loneReceipts,
      members: placement.members.map((member) => ({ ...member, away: roster.standing(member) !== "here" })),
    };
  }

  /** Places for a manifest URI: this member, and some that stand in for it. */
  addresses(): string[] {
    const { roster } = this.#parts;
    const members = [roster.find(roster.self) ?? [], roster.reachable(shardOfContent(roster.self))].flat();
    return members.slice(0, NAMED).map(({ url }) => url);
  }

  /** Whether pages of an origin are a member's. */
  servesOrigin(origin: string): boolean {
    return this.#parts.roster.placement.members.some(({ url }) => new URL(url).origin === origin);
  }

  /** Throws StorageError `STORAGE_UNREACHABLE` if the group goes on without this service: nobody would copy what it takes. */
  requireMember(): void {
    const { roster } = this.#parts;
    if (roster.others.length === 0 || roster.find(roster.self) !== undefined) return;
    const message = `${roster.self} is not a validator of its group, and takes nothing.`;
    throw storageError("STORAGE_UNREACHABLE", message, undefined, "Use the storage service of a validator.");
  }

  /**
   * Has another member keep a bundle that is about to be signed for, if any does in time.
   *
   * @throws StorageError `STORAGE_UNREACHABLE` if this member stops before: the only copy would go with it.
   */
  async secure(cid: string): Promise<void> {
    const { logger, roster, signal } = this.#parts;
    if (roster.placement.copies < 2 || (await secondCopy(this.#parts, cid))) return;
    if (signal.aborted)
      throw storageError("STORAGE_UNREACHABLE", "This validator is stopping.", undefined, "Ask another one.");
    this.#loneReceipts++;
    logger.warn("signed a receipt for outputs that no other validator has yet", { cid });
  }

  /** A block of another member. Throws StorageError. */
  findBlock(cid: CID, signal: AbortSignal): Promise<Uint8Array> {
    return this.#parts.reader.block(cid, [], signal);
  }

  /** CID of the bundle with a root that another member has signed for. Throws StorageError. */
  findResult(root: string, signal: AbortSignal): Promise<string> {
    return this.#parts.reader.result(root, signal);
  }

  /** The member that has sent a request. Throws StorageError `STORAGE_DENIED` if none has. */
  sender(name: string, headers: IncomingHttpHeaders, body: Uint8Array): GroupMember {
    return this.#parts.calls.sender(name, headers, body);
  }

  async offered(from: GroupMember, entries: readonly Entry[]): Promise<Answers<Answer>> {
    return { start: this.#parts.calls.start, answers: await this.#intake.offered(entries, from) };
  }

  /** The digests of some shards, for a member that tells of its own start. */
  digests(from: GroupMember, start: string, shards: readonly number[]): Answers<string> {
    const { calls, inventory, roster } = this.#parts;
    // That it reaches this member does not show that it can be reached.
    if (roster.askedBy(from, start)) this.#upkeep?.expect(from);
    const answers = shards.map((shard) => inventory.tally(shard, roster.placement.wanted(shard)).digest);
    return { start: calls.start, answers };
  }
}
