import { type Claim, loadEscrows, mapAtOnce, type NetworkLookup, type Room } from "@conun/sdk/internal/pools";
import { reasonOf, type StorageLogger, storageError } from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import type { Eviction } from "../block-files.ts";
import type { Roster } from "../group/roster.ts";
import type { Release } from "../group-interface.ts";
import type { HeliaStorage, Opened } from "../helia-storage.ts";
import { Allowances } from "./allowances.ts";
import { referencesOf } from "./manifests.ts";
import { jobOfRelease, Releases } from "./releases.ts";
import { maxObjectsOf, type Reference, type Sponsor, Sponsors } from "./sponsors.ts";

interface Parts extends Opened {
  readonly node: HeliaStorage;
  readonly chain: NetworkLookup;
  readonly roster: Roster;
  readonly quotaBytes: number;
  readonly isOpenNetwork: (() => boolean) | undefined;
  readonly logger: StorageLogger;
  readonly now: () => number;
  /** Fires when the service stops. */
  readonly signal: AbortSignal;
}

const MANIFESTS_AT_ONCE = 8;
const WARN_AFTER_MS = 600_000;

/** Follows the chain for a member of a group, and deletes what no job needs or pays for. */
export class Funding implements Eviction {
  readonly releases: Releases;
  readonly #parts: Parts;
  readonly #sponsors: Sponsors;
  readonly #allowances: Allowances;
  #running: Promise<unknown> = Promise.resolve();
  #isMaintenanceDue = false;
  #warnAt: number | undefined;
  #queued: Promise<void> | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#sponsors = new Sponsors(parts.ledger, parts.now);
    this.#allowances = new Allowances(parts);
    this.releases = new Releases({ ...parts, sponsors: this.#sponsors });
  }

  get hasAllowances(): boolean {
    return this.#parts.isOpenNetwork?.() === true;
  }

  get room(): Room | undefined {
    return this.hasAllowances ? this.#allowances.room : undefined;
  }

  get uploadBytes(): number {
    return this.hasAllowances ? this.#allowances.uploadBytes : 0;
  }

  /** Without the chain nothing is deleted, and the quota is the only limit. */
  async makeRoom(): Promise<void> {
    if (!this.hasAllowances || !this.#allowances.isCrowded) return;
    const evicting = this.#maintain();
    if (this.#allowances.isFull) await evicting;
  }

  /** Catches up with the other members and the chain. */
  async round(): Promise<void> {
    const { ledger, roster, signal } = this.#parts;
    if (ledger.totals().blocks === 0) return;
    const present = roster.others.filter((member) => roster.standing(member) === "here");
    await Promise.allSettled(present.map((member) => this.releases.fetchFrom(member, signal)));
    await this.#maintain();
  }

  async stopped(): Promise<void> {
    await this.#running;
  }

  /** Whether a copy from another member would bring back what was deleted on purpose. */
  refuses(cid: string): boolean {
    return this.releases.isReleased(cid) || this.#allowances.refuses(cid);
  }

  /** Counts content that a client has pinned again as newly stored. */
  renew(cid: string): void {
    this.#parts.ledger.touch(cid, this.#parts.now());
  }

  async release(release: Release): Promise<void> {
    await this.#find(jobOfRelease(release));
    this.releases.take(release);
  }

  /** Whether files may count against a job's allowance: before it is posted, or from the operator who holds a slot of it. */
  async mayAddFiles(job: string, worker: (Claim & { readonly signer: Hex | undefined }) | undefined): Promise<boolean> {
    const { chain, signal } = this.#parts;
    const sponsor = this.hasAllowances ? await this.#find(job).catch(() => undefined) : undefined;
    if (sponsor === undefined) return true;
    if (worker?.signer === undefined || sponsor.kind !== "job") return false;
    const { chainId } = await chain.client(signal);
    const held = await chain.lookup({ ...worker, chainId, market: sponsor.contract as Hex, jobId: job as Hex }, signal);
    return held?.operator.toLowerCase() === worker.signer;
  }

  async #find(id: string): Promise<Sponsor | undefined> {
    if (this.#sponsors.find(id) === undefined) await this.#update();
    return this.#sponsors.find(id);
  }

  /** A pass that also deletes and reserves. It warns once if that keeps failing. */
  async #maintain(): Promise<void> {
    this.#isMaintenanceDue = true;
    try {
      await this.#update();
      this.#warnAt = undefined;
    } catch (error) {
      this.#warnAt ??= performance.now() + WARN_AFTER_MS;
      if (performance.now() < this.#warnAt) return;
      this.#warnAt = Infinity;
      this.#parts.logger.warn("the storage cannot follow the chain, and frees no space", { reason: reasonOf(error) });
    }
  }

  /** Resolves after a pass that began after this call. Callers share passes, which run one at a time. */
  #update(): Promise<void> {
    if (this.#queued !== undefined) return this.#queued;
    this.#queued = this.#running.then(() => {
      this.#queued = undefined;
      return this.#pass();
    });
    this.#running = this.#queued.catch(() => undefined);
    return this.#queued;
  }

  async #pass(): Promise<void> {
    const isMaintenanceDue = this.#isMaintenanceDue;
    this.#isMaintenanceDue = false;
    await this.#follow();
    if (!isMaintenanceDue) return;
    const isEvicting = this.hasAllowances && this.#allowances.isCrowded;
    this.#sponsors.dropExpired();
    await this.#readManifests(this.#sponsors.unreadable(isEvicting ? Infinity : this.#parts.now()));
    await this.releases.carryOut(this.#parts.signal);
    // Jobs may have been posted meanwhile.
    if (isEvicting) await this.#follow();
    if (!this.hasAllowances) return;
    this.#allowances.reserve();
    if (isEvicting) await this.#allowances.evict();
  }

  async #follow(): Promise<void> {
    this.#parts.signal.throwIfAborted();
    await this.#readChain().catch((error: unknown) => {
      throw storageError("STORAGE_UNREACHABLE", `The chain does not answer: ${reasonOf(error)}.`, error);
    });
    await this.#readManifests(this.#sponsors.unread());
  }

  async #readManifests(sponsors: readonly Sponsor[]): Promise<void> {
    await mapAtOnce(MANIFESTS_AT_ONCE, sponsors, (sponsor) => this.#readManifest(sponsor));
  }

  async #readChain(): Promise<void> {
    const { chain, signal } = this.#parts;
    const { escrowRanges } = await loadEscrows();
    const ranges = escrowRanges(await chain.client(signal), (contract) => this.#sponsors.cursor(contract), signal);
    for await (const range of ranges) this.#sponsors.record(range);
  }

  async #readManifest(sponsor: Sponsor): Promise<void> {
    const { node, signal } = this.#parts;
    const found: Reference[] = [];
    let isComplete = true;
    try {
      for await (const reference of referencesOf(sponsor, node, signal)) found.push(reference);
    } catch {
      // The job may use another storage, or the members that have its manifest are away.
      isComplete = false;
    }
    signal.throwIfAborted();
    this.#sponsors.noteRead(sponsor, found.slice(0, maxObjectsOf(sponsor)), isComplete);
    this.releases.apply(sponsor.id);
  }
}
