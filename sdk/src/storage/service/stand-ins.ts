// Releases had the storage node in the SDK. Its names stay here, and lead to `@conun/storage-node` from `start` on.
import type { Hex } from "@conun/vm";
import type { CID } from "multiformats/cid";
import type { OpenFile, ReadOptions } from "../blocks/read-file.ts";
import { storageError } from "../errors.ts";
import type { ExpectedJob, OutputsPush } from "../outputs/push.ts";
import type { SignedBundle } from "../outputs/receipt.ts";
import type {
  AbortOptions,
  Content,
  GetOptions,
  Pin,
  PinOptions,
  PutOptions,
  StorageNode,
  Stored,
} from "../storage.ts";
import type { HeliaStorageOptions, NodeStatus, StorageService, StorageServiceOptions, UploadTerms } from "./types.ts";

/** The jobs whose outputs a node takes. */
interface JobBook {
  enter(job: ExpectedJob): ExpectedJob;
  find(jobId: Hex): ExpectedJob | undefined;
  outputs(jobId: Hex): string[];
  output(push: OutputsPush): string | undefined;
  note(push: OutputsPush): void;
  dropExpired(now: number): void;
}

/** The bundles that a node has signed for. */
interface ReceiptBook {
  enter(signed: SignedBundle): void;
  find(by: "root" | "cid", value: string): SignedBundle | undefined;
  dropUnpinned(): void;
}

type RealNode = Pick<HeliaStorage, keyof HeliaStorage>;

/** The node behind each stand-in that was started. */
const nodes = new WeakMap<HeliaStorage, RealNode>();

const load = () =>
  import("@conun/storage-node").catch((cause: unknown) => {
    const hint = "Install @conun/storage-node beside @conun/sdk.";
    throw storageError("STORAGE_UNREACHABLE", "The package with the storage node cannot be loaded.", cause, hint);
  });

/** @deprecated Import it from `@conun/storage-node`, which has to be installed for this one too. */
export class HeliaStorage implements StorageNode {
  readonly #options: HeliaStorageOptions;

  constructor(options: HeliaStorageOptions) {
    this.#options = options;
  }

  async start(): Promise<void> {
    const real = await load();
    if (!nodes.has(this)) nodes.set(this, new real.HeliaStorage(this.#options));
    await this.#node.start();
  }
  async stop(): Promise<void> {
    await nodes.get(this)?.stop();
  }
  async put(content: Content, options?: PutOptions): Promise<Stored> {
    return this.#node.put(content, options);
  }
  async get(cid: string, options?: GetOptions): Promise<Uint8Array> {
    return this.#node.get(cid, options);
  }
  async open(cid: string, options?: ReadOptions): Promise<OpenFile> {
    return this.#node.open(cid, options);
  }
  async readBlock(cid: CID): Promise<Uint8Array> {
    return this.#node.readBlock(cid);
  }
  async putBlock(cid: CID, bytes: Uint8Array): Promise<void> {
    return this.#node.putBlock(cid, bytes);
  }
  async putPinned(cid: CID, bytes: Uint8Array, options?: PutOptions): Promise<Pin> {
    return this.#node.putPinned(cid, bytes, options);
  }
  async putChecked(content: AsyncIterable<Uint8Array>, terms: UploadTerms): Promise<Pin> {
    return this.#node.putChecked(content, terms);
  }
  async has(cid: string, options?: AbortOptions): Promise<boolean> {
    return this.#node.has(cid, options);
  }
  async describe(cid: string, options?: AbortOptions): Promise<{ complete: boolean; pin: Pin | null }> {
    return this.#node.describe(cid, options);
  }
  async pin(cid: string, options?: PinOptions): Promise<Pin> {
    return this.#node.pin(cid, options);
  }
  async keep(cid: string, until: number): Promise<Pin> {
    return this.#node.keep(cid, until);
  }
  async unpin(cid: string): Promise<void> {
    return this.#node.unpin(cid);
  }
  async addresses(): Promise<readonly string[]> {
    return this.#node.addresses();
  }
  async collect(): Promise<void> {
    return this.#node.collect();
  }
  get jobs(): JobBook {
    return this.#node.jobs;
  }
  /** @internal */
  get jobFiles(): unknown {
    return this.#node.jobFiles;
  }
  get receipts(): ReceiptBook {
    return this.#node.receipts;
  }
  get multiaddrs(): readonly string[] {
    return this.#node.multiaddrs;
  }
  status(): NodeStatus {
    return this.#node.status();
  }

  get #node(): RealNode {
    const node = nodes.get(this);
    if (node !== undefined) return node;
    throw storageError("STORAGE_UNREACHABLE", "The storage node does not run.", undefined, "Call start() first.");
  }
}

/** @deprecated Import it from `@conun/storage-node`, which has to be installed for this one too. */
export function createStorageService(options: StorageServiceOptions): StorageService {
  const storage = new HeliaStorage(options);
  let service: StorageService | undefined;
  return {
    storage,
    async start() {
      const real = await load();
      service ??= real.createStorageService(options);
      if (service.storage instanceof real.HeliaStorage) nodes.set(storage, service.storage);
      await service.start();
    },
    stop: async () => service?.stop(),
    collect: () => storage.collect(),
    get url() {
      const url = service?.url ?? options.publicUrl;
      if (url === undefined) throw new Error("the storage service does not run");
      return url;
    },
    get multiaddrs() {
      return storage.multiaddrs;
    },
    get peerId() {
      return storage.status().peerId;
    },
    get keeper() {
      return service?.keeper;
    },
    get group() {
      return service?.group;
    },
  };
}
