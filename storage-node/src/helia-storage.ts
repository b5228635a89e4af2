import { join } from "node:path";
import {
  type AbortOptions,
  type Content,
  checkBlock,
  DAG_PB,
  DEFAULT_MAX_BYTES,
  DEFAULT_TIMEOUT,
  type GetBlock,
  type GetOptions,
  type HeliaStorageOptions,
  MAX_PROVIDERS,
  type NodeStatus,
  type OpenFile,
  openFile,
  type Pin,
  type PinOptions,
  type PutOptions,
  parseCid,
  type ReadOptions,
  readFile,
  type StorageNode,
  type Stored,
  storageError,
  type UploadTerms,
  within,
  writeFile,
} from "@conun/sdk/internal/storage";
import type { CID } from "multiformats/cid";
import { BlockFiles, hashOf } from "./block-files.ts";
import { Collector } from "./collector.ts";
import { JobFiles } from "./files/job-files.ts";
import type { JobBook } from "./job-book.ts";
import { Ledger } from "./ledger.ts";
import { ledgerDatastore, type PeerNode, peerIdOf, startPeerNode } from "./libp2p.ts";
import { type BlockFetcher, blockFetcher, hereOr, Peers, storing } from "./peers.ts";
import { Pins, storeChecked } from "./pins.ts";
import type { ReceiptBook } from "./receipt-book.ts";
import { DEFAULT_QUOTA, silent } from "./settings.ts";

/** @internal The books and files of a running node. */
export interface Opened {
  readonly ledger: Ledger;
  readonly files: BlockFiles;
  readonly pins: Pins;
}

/** What a running node consists of. */
interface NodeParts extends Opened {
  readonly peerId: string;
  /** Undefined in a group, which speaks only HTTP. */
  readonly peerNode: PeerNode | undefined;
  readonly fetcher: BlockFetcher;
  readonly collector: Collector;
  readonly jobFiles: JobFiles;
}

/** @internal What a group is to the node of a member. */
export interface Surroundings {
  /** A block of another member. Nobody else is asked, whatever places are named. */
  block(cid: CID, named: readonly string[], signal: AbortSignal | undefined): Promise<Uint8Array>;
  opened(parts: Opened): void;
}

/** An embedded, private node of Helia's modules: see `startPeerNode`. Blocks are files, the book is a SQLite database. */
export class HeliaStorage implements StorageNode {
  readonly #options: HeliaStorageOptions;
  readonly #quotaBytes: number;
  readonly #group: Surroundings | undefined;
  #running: NodeParts | undefined;

  constructor(options: HeliaStorageOptions);
  /** @internal For a storage service that is a member of a group. */
  constructor(options: HeliaStorageOptions, group: Surroundings | undefined);
  constructor(options: HeliaStorageOptions, group?: Surroundings) {
    this.#group = group;
    this.#options = options;
    this.#quotaBytes = options.quotaBytes ?? DEFAULT_QUOTA;
  }

  /** Opens folder and book and starts the peer; what was opened is closed again if one of them fails. */
  async start(): Promise<void> {
    if (this.#running !== undefined) return;
    const { dataDir, listen = ["/ip4/127.0.0.1/tcp/0"], announce, retention = {}, logger = silent } = this.#options;
    const settings = {
      folder: dataDir === null ? null : join(dataDir, "blocks"),
      quotaBytes: this.#quotaBytes,
      retention,
      collectEvery: this.#options.collectEvery ?? 60_000,
      logger,
      now: this.#options.now ?? Date.now,
      makeRoom: () => this.collect(),
    };
    const ledger = new Ledger(dataDir === null ? ":memory:" : join(dataDir, "storage.db"));
    try {
      const files = await BlockFiles.open(ledger, settings);
      const datastore = await ledgerDatastore(ledger);
      const peerId = await peerIdOf(datastore);
      const group = this.#group;
      let peerNode: PeerNode | undefined;
      let fetcher: BlockFetcher;
      if (group === undefined) {
        peerNode = await startPeerNode({ blockstore: files, datastore, listen, announce });
        fetcher = blockFetcher(files, new Peers(peerNode));
      } else fetcher = (named, signal) => storing(files, (cid) => group.block(cid, named, signal));
      const pins = new Pins({ ledger, files, fetcher }, settings);
      const collector = new Collector(ledger, files, settings);
      const jobFiles = new JobFiles({ ledger, files, pins, fetcher }, settings);
      this.#running = { ledger, files, peerId, peerNode, fetcher, pins, collector, jobFiles };
      group?.opened(this.#running);
    } catch (error) {
      ledger.close();
      throw error;
    }
  }

  async stop(): Promise<void> {
    const running = this.#running;
    this.#running = undefined;
    await running?.collector.stop();
    await running?.peerNode?.stop();
    running?.ledger.close();
  }

  put(content: Content, options: PutOptions = {}): Promise<Stored> {
    return this.#put(content, options, false);
  }

  /** @internal Stores a file whose leaves are these blocks. Those that other files have too are stored once. */
  putBlocks(blocks: AsyncIterable<Uint8Array>, options: PutOptions): Promise<Stored> {
    return this.#put(blocks, options, true);
  }

  async #put(content: Content, { until, signal }: PutOptions, keepsParts: boolean): Promise<Stored> {
    const { files, pins } = this.#started();
    const cids: CID[] = [];
    const put = async (cid: CID, bytes: Uint8Array): Promise<void> => {
      await files.put(cid, bytes);
      cids.push(cid);
    };
    const stored = await writeFile(content, put, { signal, maxBytes: this.#quotaBytes, keepsParts });
    const pin = await pins.enter({ ...stored, until: pins.until(until) }, cids.map(hashOf));
    if (pin === null)
      throw storageError("STORAGE_UNREACHABLE", `Blocks of ${stored.cid} were removed while it was stored.`);
    return stored;
  }

  async get(cid: string, options: GetOptions = {}): Promise<Uint8Array> {
    const { providers = [], maxBytes = DEFAULT_MAX_BYTES, timeout = DEFAULT_TIMEOUT } = options;
    return within(`Content ${cid}`, timeout, options.signal, (signal) => {
      const get = this.#group === undefined ? this.#started().fetcher(providers, signal) : this.#reading();
      return readFile(cid, get, { maxBytes, signal });
    });
  }

  /** Opens a file of which all blocks are here, or in the group, to be read in parts. Its declared size is capped. */
  async open(cid: string, options: ReadOptions = {}): Promise<OpenFile> {
    // Content may have been pinned under a larger quota: an earlier one, or that of another service of the group.
    const isVetted = this.#group !== undefined || this.#started().ledger.getPin(cid) !== null;
    const maxBytes = Math.max(this.#quotaBytes, isVetted ? DEFAULT_QUOTA : 0);
    const read = this.#reading();
    // A range usually begins in the block in which the previous one ended.
    let last: { readonly cid: CID; readonly bytes: Uint8Array } | undefined;
    const get: GetBlock = async (block, signal) => {
      if (last === undefined || !last.cid.equals(block)) last = { cid: block, bytes: await read(block, signal) };
      return last.bytes;
    };
    return openFile(cid, get, { maxBytes, concurrency: 1, ...options });
  }

  /** One block that is here. Throws StorageError `STORAGE_NOT_FOUND`. */
  async readBlock(cid: CID): Promise<Uint8Array> {
    return this.#started().files.read(cid);
  }

  /**
   * Stores one block of content that comes in pieces; it is kept for a while, and for good once its root is pinned.
   *
   * @throws StorageError `STORAGE_CORRUPT` if the bytes do not hash to the CID.
   */
  async putBlock(cid: CID, bytes: Uint8Array): Promise<void> {
    await checkBlock(cid, bytes);
    await this.#started().files.put(cid, bytes);
  }

  /** Stores content that is one block, and pins it. Throws as {@link HeliaStorage.putBlock} and `pin`. */
  async putPinned(cid: CID, bytes: Uint8Array, options: PutOptions = {}): Promise<Pin> {
    await this.putBlock(cid, bytes);
    const { ledger, pins } = this.#started();
    // A raw block is a whole file; any other needs to be walked.
    const file = { cid: cid.toString(), size: bytes.length, until: pins.until(options.until) };
    const pin = cid.code === DAG_PB ? null : ledger.pin(file, [hashOf(cid)]);
    return pin ?? this.pin(file.cid, options);
  }

  /** Stores and pins content that has to have a CID and a size; of any other nothing stays. See `storeChecked`. */
  async putChecked(content: AsyncIterable<Uint8Array>, terms: UploadTerms): Promise<Pin> {
    return storeChecked(content, terms, this.#started());
  }

  /** Jobs whose outputs are taken from their workers. */
  get jobs(): JobBook {
    return this.#started().ledger.jobs;
  }

  /** @internal */
  get jobFiles(): JobFiles {
    return this.#started().jobFiles;
  }

  /** Bundles that were signed for. */
  get receipts(): ReceiptBook {
    return this.#started().ledger.receipts;
  }

  async has(cid: string, { signal }: AbortOptions = {}): Promise<boolean> {
    return (await this.describe(cid, { signal })).complete;
  }

  /** What is here of some content, and its pin if there is one. */
  async describe(cid: string, { signal }: AbortOptions = {}): Promise<{ complete: boolean; pin: Pin | null }> {
    return this.#started().pins.describe(cid, { signal });
  }

  async pin(cid: string, options: PinOptions = {}): Promise<Pin> {
    const { pins } = this.#started();
    return pins.pin(cid, pins.until(options.until), options);
  }

  /** Pins content that is here, or in the group, until a time, beyond what the retention allows others. */
  async keep(cid: string, until: number): Promise<Pin> {
    return this.#started().pins.pin(cid, until);
  }

  async unpin(cid: string): Promise<void> {
    this.#started().ledger.unpin(parseCid(cid).toString());
  }

  async addresses(): Promise<readonly string[]> {
    return this.status().addresses;
  }

  /** Multiaddrs under which peers reach this node, with its peer id. */
  get multiaddrs(): readonly string[] {
    return this.#started().peerNode?.libp2p.getMultiaddrs().map(String) ?? [];
  }

  status(): NodeStatus {
    const { ledger, peerId, peerNode } = this.#started();
    return {
      peerId,
      addresses: [...this.multiaddrs, ...(this.#options.otherAddresses?.() ?? [])].slice(0, MAX_PROVIDERS),
      connections: peerNode?.libp2p.getConnections().length ?? 0,
      quotaBytes: this.#quotaBytes,
      ...ledger.totals(),
    };
  }

  /** Drops expired pins, and the blocks that no pin holds any more. */
  async collect(): Promise<void> {
    await this.#started().collector.collect();
  }

  /** What is read from other members is passed on, not stored: or readers could fill the disk. */
  #reading(): GetBlock {
    const [{ files }, group] = [this.#started(), this.#group];
    return group === undefined
      ? (cid) => files.read(cid)
      : hereOr(files, (cid, signal) => group.block(cid, [], signal));
  }

  #started(): NodeParts {
    if (this.#running !== undefined) return this.#running;
    throw storageError("STORAGE_UNREACHABLE", "The storage node does not run.", undefined, "Call start() first.");
  }
}
