import { type Receipt, type ReceiptPlace, StorageError, signReceipt, storageError } from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import { bundleRoot } from "./bundle-root.ts";
import { Gate } from "./gate.ts";
import type { HeliaStorage } from "./helia-storage.ts";
import type { KeeperKey } from "./keeper-key.ts";
import type { OutputUploads } from "./output-uploads.ts";
import type { ReceiptBook } from "./receipt-book.ts";
import { keptSeconds } from "./settings.ts";

export interface KeeperOptions {
  readonly key: KeeperKey;
  readonly book: ReceiptBook;
  /** Where storing asks for a token: the jobs that are kept. Only their outputs are signed for then. */
  readonly uploads: Pick<OutputUploads, "find"> | undefined;
  /** Where the keeper is a group: the bundle may be at another member, and is to be at two. */
  readonly group: { secure(cid: string): Promise<void> } | undefined;
  /** Longest time that a pin may ask for; null for any. */
  readonly maxSeconds: number | null | undefined;
  /** Milliseconds since 1970. */
  readonly now: () => number;
}

/** Bundles that are hashed at once, of those up to `SMALL_BYTES` and of larger ones each. */
const HASHING = { client: 2, total: 8 } as const;
const SMALL_BYTES = 4 * 2 ** 20;

/**
 * Signs receipts: only for a bundle that is here whole, with the root that its bytes have, and it keeps the bundle from
 * then on, whatever time its worker asked for. `docs/design/formats.md`, section 9.
 */
export class Keeper {
  readonly #node: HeliaStorage;
  readonly #options: KeeperOptions;
  /** Separate gates, so that no small bundle waits for a large one. */
  readonly #gates = { small: new Gate(HASHING), large: new Gate(HASHING) };
  /** Roots that are being computed, by CID: the replicas of a batch ask for the same one. */
  readonly #hashing = new Map<string, Promise<Hex>>();

  constructor(node: HeliaStorage, options: KeeperOptions) {
    this.#node = node;
    this.#options = options;
  }

  /**
   * The receipt for the outputs of a batch.
   *
   * @param client Who asks: clients share the hashing fairly.
   * @throws StorageError `STORAGE_NOT_FOUND` if they are not here, `STORAGE_CORRUPT` if they are no bundle,
   *   `STORAGE_DENIED` for a job that is not kept.
   */
  async sign(place: ReceiptPlace, cid: string, client: string): Promise<Receipt> {
    const { book, group, key } = this.#options;
    const until = await this.#until(place, cid);
    if (!(await this.#node.has(cid))) {
      if (group === undefined) throw notHere(cid);
      // Also where members are away: the worker has the outputs, and stores them again when it is told so.
      await this.#node.keep(cid, until).catch((error: unknown) => {
        throw error instanceof StorageError && error.code !== "STORAGE_FULL" ? notHere(cid) : error;
      });
    }
    const root = book.find("cid", cid)?.root ?? (await this.#rootOf(cid, client));
    await this.#node.keep(cid, until);
    book.enter({ root, cid, until });
    await group?.secure(cid);
    return signReceipt({ ...place, resultRoot: root }, key);
  }

  /** CID of the bundle with a root that was signed for: what its worker says on the chain need not be true. */
  find(root: Hex): string | undefined {
    return this.#options.book.find("root", root)?.cid;
  }

  /** Whether a receipt still vouches for some content. */
  vouchesFor(cid: string): boolean {
    return (this.#options.book.find("cid", cid)?.until ?? 0) >= this.#options.now() / 1000;
  }

  async #rootOf(cid: string, client: string): Promise<Hex> {
    const { size } = await this.#node.open(cid);
    const running = this.#hashing.get(cid);
    if (running !== undefined) return running;
    // It goes on when the client leaves: a worker that gave up waiting finds the root when it asks again.
    return this.#gates[size > SMALL_BYTES ? "large" : "small"].run(client, async () => {
      const known = this.#options.book.find("cid", cid)?.root ?? this.#hashing.get(cid);
      if (known !== undefined) return known;
      const hashing = bundleRoot(this.#node, cid).finally(() => this.#hashing.delete(cid));
      this.#hashing.set(cid, hashing);
      return hashing;
    });
  }

  /** Unix time in seconds until which the outputs are kept. */
  async #until({ chainId, market, jobId, batch }: ReceiptPlace, cid: string): Promise<number> {
    const { uploads, maxSeconds, now } = this.#options;
    if (uploads === undefined) return Math.floor(now() / 1000) + keptSeconds(maxSeconds);
    const job = await uploads.find(jobId);
    if (job?.chainId !== chainId || job.market.toLowerCase() !== market.toLowerCase()) {
      const hint = "Its requester has to ask this service to keep the job.";
      throw storageError("STORAGE_DENIED", `The outputs of job ${jobId} are not kept here.`, undefined, hint);
    }
    if (!this.#node.jobs.took(jobId, batch, cid)) throw notHere(cid);
    return job.until;
  }
}

const notHere = (cid: string): Error =>
  storageError("STORAGE_NOT_FOUND", `The outputs ${cid} are not here.`, undefined, "Store them first.");
