import type { Hex } from "@conun/vm";
import type { InputsIndex } from "./codec/manifest.ts";
import type { ExpectedJob } from "./outputs/push.ts";

/** Content to store: bytes, or a stream of them. */
export type Content = Uint8Array | AsyncIterable<Uint8Array>;

/** What has been stored. */
export interface Stored {
  /** CID version 1, as text. */
  readonly cid: string;
  /** Bytes of the content (not of the blocks that hold it). */
  readonly size: number;
}

export interface AbortOptions {
  /** Gives up when it fires; the promise rejects with its reason. */
  readonly signal?: AbortSignal | undefined;
}

export interface PutOptions extends AbortOptions {
  /** Unix time in seconds until which the content is kept. Without it, until it is unpinned. */
  readonly until?: number | undefined;
  /**
   * A storage service is asked before each block of large content, and is sent only those that it lacks. Storing fails with
   * `STORAGE_NOT_FOUND` if it drops one of the others before all is there.
   */
  readonly onlyMissing?: boolean | undefined;
  /** The CID of large content, if the caller has computed it. A storage service that has all of it only renews its pin. */
  readonly cid?: string | undefined;
}

export interface GetOptions extends AbortOptions {
  /** Where else to ask: libp2p multiaddrs and `http(s)` base addresses, as in a manifest URI. */
  readonly providers?: readonly string[] | undefined;
  /** Refuses content that is larger, before it is read. Default 64 MiB. */
  readonly maxBytes?: number | undefined;
  /** Milliseconds for the whole call. Default 60,000. */
  readonly timeout?: number | undefined;
  /** Gives a block that was kept, or has it fetched, which checks it. For contents that share blocks; not every storage asks. */
  readonly keepBlock?: ((cid: string, fetch: () => Promise<Uint8Array>) => Promise<Uint8Array>) | undefined;
  /** Begins at a random block, so that readers who start together hold different ones. Not every storage does. */
  readonly startsAnywhere?: boolean | undefined;
}

/** A pin is prolonged, never shortened, by pinning again; what is missing is fetched from `providers`. */
export interface PinOptions
  extends Omit<PutOptions, "onlyMissing" | "cid">,
    Pick<GetOptions, "providers" | "timeout"> {}

/** How one place that was asked to keep something keeps it. */
export interface Pin extends Stored {
  /** Unix time in seconds, or null: until unpinned. */
  readonly until: number | null;
}

export interface ServiceLimits {
  /** The number of the service's protocol, if it sends one. */
  readonly protocol?: number | undefined;
  readonly quotaBytes: number;
}

/** Chunks of a job's inputs that are to be made of outputs. */
export interface OutputsJoin {
  /** Tasks of the whole job, and how many make a chunk: a power of two. */
  readonly taskCount: number;
  readonly chunkTasks: number;
  /** Index of the first task that is made, which begins a chunk. */
  readonly firstTask: number;
  /** "derived": each task's seed depends on its input and index, as in a posted job. By default it is the index. */
  readonly seeding?: "derived" | undefined;
  /** The job seed from which they are derived, in decimal. By default it is 0. */
  readonly seed?: string | undefined;
  /** Arguments of each task. */
  readonly args: readonly string[];
  /** CIDs of outputs bundles. */
  readonly bundles: readonly string[];
  /** For each task the first output that it reads, counted through the bundles, and how many; none reads back. */
  readonly inputs: readonly (readonly [first: number, count: number])[];
}

/** One output of a stored bundle. */
export interface OutputRef {
  /** CID of the bundle. */
  readonly bundle: string;
  readonly position: number;
}

/** The inputs chunk of one task that resumes a checkpoint. */
export interface ResumeChunk extends Stored {
  /** The checkpoint's `checkpointParts`. */
  readonly parts: Hex;
}

/** What a relay needs to drive a long run. */
export interface RelayedRun {
  /** Its first job, and the block in which that was posted. */
  readonly jobId: Hex;
  readonly fromBlock: number;
  /** The run key. */
  readonly key: Hex;
}

export interface RelayOptions extends AbortOptions {
  /** Whether a run key may be sent to a URL. */
  readonly mayReceive: (url: string) => boolean;
}

/**
 * A place for content that is addressed by its CID. Every implementation checks all bytes against the CID, so it does
 * not matter who delivers them. All methods throw {@link StorageError}.
 */
export interface Storage {
  /** Stores content and pins it. The CID depends on the bytes alone (`unixfs-v1-2025`), not on the implementation. */
  put(content: Content, options?: PutOptions): Promise<Stored>;
  /** The content of a CID, from here or from a provider. */
  get(cid: string, options?: GetOptions): Promise<Uint8Array>;
  /** Whether this place itself holds the whole content. */
  has(cid: string, options?: AbortOptions): Promise<boolean>;
  /** Keeps content, fetching what is missing. */
  pin(cid: string, options?: PinOptions): Promise<Pin>;
  /** Drops a pin, whoever made it: content that others may have stored as well had better expire. */
  unpin(cid: string, options?: AbortOptions): Promise<void>;
  /** Where others can fetch what is stored here: the places of a manifest URI. Empty if nowhere. */
  addresses(options?: AbortOptions): Promise<readonly string[]>;
  /** Where storing asks for permission: lets the workers of a job store its outputs. Asked again, for a longer time. */
  expectOutputs?(job: ExpectedJob, options?: AbortOptions): Promise<void>;
  /** @internal The service that is written to, and whether it has just reported that it has no allowances. */
  endpoint?(): { readonly url: string; readonly token?: string | undefined; readonly hasNoAllowances?: boolean };
  /** @internal Repeats an action after an outage of the service. The upload of a stream cannot repeat itself. */
  hold?<T>(action: () => Promise<T>, signal: AbortSignal | undefined): Promise<T>;
  /** What a storage service can take. */
  limits?(options?: AbortOptions): Promise<ServiceLimits>;
  /** Where storage signs receipts for outputs: the address by which a job names it as its keeper. */
  keeper?(options?: AbortOptions): Promise<Hex | undefined>;
  /** Where storage is elsewhere: what a bundle says of its outputs, and their roots; what is missing is fetched there. */
  describeOutputs?(cid: string, options?: Pick<PinOptions, "providers" | "signal">): Promise<Uint8Array>;
  /** Where storage is elsewhere: makes inputs of outputs there, which need not come here for it. */
  joinOutputs?(join: OutputsJoin, options?: AbortOptions): Promise<InputsIndex["chunks"]>;
  /** Where storage is elsewhere: makes the input that resumes a checkpoint there. */
  resumeOutput?(output: OutputRef, options?: Omit<PutOptions, "onlyMissing">): Promise<ResumeChunk>;
  /** Whether the service has a relay that may receive run keys. */
  hasRelay?(options: RelayOptions): Promise<boolean>;
  /** Hands a long run to the service's relay. Without one it sends nothing, and returns false. */
  relayRun?(run: RelayedRun, options: RelayOptions): Promise<boolean>;
}

/** A storage that runs in this process and must be started and stopped. */
export interface StorageNode extends Storage {
  start(): Promise<void>;
  stop(): Promise<void>;
}
