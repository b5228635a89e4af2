import { type GroupMember, LEAF_BYTES, StorageError, type StorageLogger } from "@conun/sdk/internal/storage";
import pLimit from "p-limit";
import pTimeout from "p-timeout";
import { bundleRoot } from "../bundle-root.ts";
import type { Funding } from "../funding/funding.ts";
import type { HeliaStorage } from "../helia-storage.ts";
import type { Ledger } from "../ledger.ts";
import type { OutputUploads } from "../output-uploads.ts";
import type { Pins } from "../pins.ts";
import { storeAs } from "../quota-shares.ts";
import type { Answer } from "./calls.ts";
import { covers, type Entry, idOf, type PinEntry, shardOf, untilOf } from "./entries.ts";
import type { Inventory } from "./inventory.ts";
import type { Roster } from "./roster.ts";

export interface IntakeParts {
  readonly node: HeliaStorage;
  readonly ledger: Ledger;
  readonly pins: Pins;
  readonly uploads: Pick<OutputUploads, "adopt">;
  readonly inventory: Inventory;
  readonly roster: Roster;
  readonly funding: Funding | undefined;
  readonly quotaBytes: number;
  readonly logger: StorageLogger;
  /** Milliseconds since 1970. */
  readonly now: () => number;
  /** Fires when the service stops. */
  readonly signal: AbortSignal;
}

/** Milliseconds for which an offer waits for what is fetched; the rest is "coming". */
const WAIT_MS = 2_000;
/** Entries that are fetched or wait for it. Others are said to be coming, and fetched when they are offered again. */
const MAX_TAKING = 2_048;
/** Milliseconds for fetching one object. What has come by then need not come again. */
const FETCH_MS = 600_000;
/** Milliseconds for which nothing is fetched after the disk was full. */
const FULL_MS = 30_000;

/** Takes what other members offer. It fetches the content itself, and checks all of it. */
export class Intake {
  readonly #parts: IntakeParts;
  readonly #taking = new Map<string, Promise<boolean>>();
  /** Apart, so that no manifest waits for gigabytes. */
  readonly #lanes = { small: pLimit(8), large: pLimit(2), holds: pLimit(2) };
  /** Bytes that are on their way. */
  #promised = 0;
  #fullUntil = 0;

  constructor(parts: IntakeParts) {
    this.#parts = parts;
  }

  async offered(entries: readonly Entry[], from: GroupMember): Promise<Answer[]> {
    const answers = entries.map((entry): Answer => (this.#has(entry) ? "held" : "coming"));
    const taken = entries.map(async (entry, i) => {
      if (answers[i] === "held") return;
      // Another version of it may have been on its way.
      if (this.#taking.has(idOf(entry))) await this.#taking.get(idOf(entry));
      if (!this.#has(entry) && !(await this.#begin(entry, from))) answers[i] = "refused";
      else if (this.#has(entry)) answers[i] = "held";
    });
    await pTimeout(Promise.all(taken), { milliseconds: WAIT_MS, message: false });
    return [...answers];
  }

  /** Resolves when nothing is fetched any more; the signal has to have fired. */
  async stopped(): Promise<void> {
    await Promise.all(this.#taking.values());
  }

  #has(entry: Entry): boolean {
    const { inventory, signal } = this.#parts;
    return !signal.aborted && covers(inventory.find(idOf(entry)), entry);
  }

  /** False if the entry is not taken. */
  async #begin(entry: Entry, from: GroupMember): Promise<boolean> {
    const { funding, inventory, ledger, logger, now, quotaBytes, roster, signal } = this.#parts;
    const id = idOf(entry);
    if (signal.aborted || untilOf(entry) < now() / 1000) return false;
    if (entry.kind === "pin" && funding?.refuses(entry.cid)) return false;
    if (this.#taking.has(id) || this.#taking.size >= MAX_TAKING) return true;
    // It goes when its job does, so that has to come first.
    if (entry.kind === "output" && ledger.jobs.find(entry.jobId) === undefined) return true;
    const size = entry.kind === "pin" && inventory.find(id) === undefined ? entry.size : 0;
    // A hold asks for room itself, for the blocks that it lacks.
    const isHold = entry.kind === "pin" && entry.isHold === true;
    const bytes = isHold ? 0 : size;
    const room = Math.max(quotaBytes - ledger.bytes, funding?.uploadBytes ?? 0);
    const isFull = performance.now() < this.#fullUntil || this.#promised + bytes > room;
    if (bytes > 0 && isFull) return false;
    this.#promised += bytes;
    const taking = this.#lanes[isHold ? "holds" : size > LEAF_BYTES ? "large" : "small"](async () => {
      try {
        signal.throwIfAborted();
        const take = (): Promise<void> => this.#take(entry, from);
        await (funding?.hasAllowances ? storeAs(from.account, take) : take());
        inventory.taken(entry, roster.placement.wanted(shardOf(id)));
        return true;
      } catch (error) {
        if (!isHold && error instanceof StorageError && error.code === "STORAGE_FULL")
          this.#fullUntil = performance.now() + FULL_MS;
        if (!signal.aborted) logger.warn("could not take a copy", { id, from: from.account, error });
        return false;
      } finally {
        this.#promised -= bytes;
        this.#taking.delete(id);
      }
    });
    this.#taking.set(id, taking);
    return taking;
  }

  async #take(entry: Entry, from: GroupMember): Promise<void> {
    const { ledger, uploads } = this.#parts;
    if (entry.kind === "pin") return this.#takePin(entry, from);
    const { kind: _, ...fields } = entry;
    if ("manifest" in fields) return uploads.adopt(fields);
    ledger.jobs.note(fields);
  }

  async #takePin({ cid, until, receipt, isHold }: PinEntry, from: GroupMember): Promise<void> {
    const { funding, ledger, node, pins, signal } = this.#parts;
    // Anybody can pin a file that looks like a hold, and would use up the allowance of the job that it names.
    const mayBeHold = isHold === true || !funding?.hasAllowances;
    if (mayBeHold && (await node.jobFiles.copy(cid, until, from.url, signal))) return;
    await pins.pin(cid, until, { providers: [from.url], timeout: FETCH_MS, signal });
    if (receipt === undefined) return;
    const root = ledger.receipts.find("cid", cid)?.root ?? (await bundleRoot(node, cid));
    if (root !== receipt.root) throw new Error(`its root is ${root}, not ${receipt.root}`);
    ledger.receipts.enter({ ...receipt, cid });
  }
}
