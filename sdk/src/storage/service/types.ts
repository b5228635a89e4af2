import type { Hex } from "@conun/vm";
import type { ClientOptions } from "../../client/client.ts";
import type { AbortOptions, Storage } from "../storage.ts";
import type { AssignmentLookup } from "./assignments.ts";
import type { GroupOptions, GroupStatus } from "./group.ts";

/** Where the node and the service report what they do. Messages are short, values are in `fields`. */
export interface StorageLogger {
  debug(message: string, fields?: Readonly<Record<string, unknown>>): void;
  info(message: string, fields?: Readonly<Record<string, unknown>>): void;
  warn(message: string, fields?: Readonly<Record<string, unknown>>): void;
}

/** How long content is kept. Seconds. */
export interface Retention {
  /** For pins without a time. Default null: until unpinned. */
  readonly defaultSeconds?: number | null | undefined;
  /** Longest time that a pin may ask for; null for any. Default null. */
  readonly maxSeconds?: number | null | undefined;
  /** How long content stays that nobody has pinned, counted from when it was stored. Default 3600. */
  readonly unpinnedSeconds?: number | undefined;
}

export interface HeliaStorageOptions {
  /** Folder of blocks and book; null keeps all in memory. One process at a time. */
  readonly dataDir: string | null;
  /** Multiaddrs to listen on. Default `/ip4/127.0.0.1/tcp/0`; an empty list makes a node that only dials out. */
  readonly listen?: readonly string[] | undefined;
  /** Multiaddrs under which others reach this node, if they differ. */
  readonly announce?: readonly string[] | undefined;
  /** Other places where the node's content can be had, such as its HTTP side. */
  readonly otherAddresses?: (() => readonly string[]) | undefined;
  /** Most bytes of all blocks. Default 10 GiB. */
  readonly quotaBytes?: number | undefined;
  readonly retention?: Retention | undefined;
  /** Milliseconds between collections of what is no longer kept. Default 60,000. */
  readonly collectEvery?: number | undefined;
  readonly logger?: StorageLogger | undefined;
  /** Milliseconds since 1970. Default `Date.now`. */
  readonly now?: (() => number) | undefined;
}

/** What is stored, as figures. */
export interface LedgerTotals {
  readonly blocks: number;
  readonly bytes: number;
  readonly pins: number;
}

/** Figures of a node. */
export interface NodeStatus extends LedgerTotals {
  readonly peerId: string;
  /** Places for a manifest URI. */
  readonly addresses: readonly string[];
  readonly quotaBytes: number;
  readonly connections: number;
}

/** What an upload has to be. */
export interface UploadTerms extends AbortOptions {
  /** CID that the content has to have. */
  readonly cid: string;
  readonly maxBytes: number;
  /** Unix time in seconds. */
  readonly until: number;
}

/** How a relay reaches the chain. */
export type RelayNetwork = Pick<ClientOptions, "rpc" | "deployment" | "pollingMs">;

/** Beside what every node takes, but for the places where it listens and is reached. */
export interface StorageServiceOptions extends Omit<HeliaStorageOptions, "listen" | "otherAddresses"> {
  /** Address to listen on. Default 127.0.0.1. */
  readonly host?: string | undefined;
  /** 0 (the default) takes any free port. */
  readonly httpPort?: number | undefined;
  /** 0 (the default) takes any free port. */
  readonly libp2pPort?: number | undefined;
  /** Port for libp2p over WebSockets; none by default. */
  readonly webSocketPort?: number | undefined;
  /** Base address under which others reach the HTTP side. Default: host and port; needed on all addresses (0.0.0.0). */
  readonly publicUrl?: string | undefined;
  /** Largest object of one streamed upload. Default: the quota. */
  readonly maxObjectBytes?: number | undefined;
  /** Bearer token for storing, pinning and unpinning. Set one wherever strangers reach the port. */
  readonly token?: string | undefined;
  /**
   * Asks the chain whose outputs it is given: needed to take those of workers, who do not have the token, and to keep jobs
   * on that are settled late.
   */
  readonly assignments?: AssignmentLookup | undefined;
  /** Whether it signs receipts for outputs, with a key that it makes and keeps in its folder. Default false. */
  readonly keeper?: boolean | undefined;
  /** Makes it a relay, which drives long runs with their keys. Called for each run that it takes or resumes. */
  readonly relay?: (() => RelayNetwork | Promise<RelayNetwork>) | undefined;
  /** Whether blocks are sent in gzip to clients that accept it. Default true; it only costs time if all clients are local. */
  readonly compress?: boolean | undefined;
  /** The group of which it is a member. It then speaks HTTP alone, and keeps pins for 120 days at most by default. */
  readonly group?: GroupOptions | undefined;
}

/** A storage that others reach by HTTP and libp2p. */
export interface StorageService {
  start(): Promise<void>;
  stop(): Promise<void>;
  /** Base address of the HTTP side, for use on this machine unless a public one was given. Throws before start. */
  readonly url: string;
  /** Multiaddrs with peer id. Throws before start. */
  readonly multiaddrs: readonly string[];
  readonly peerId: string;
  /** Address by which jobs name it as their keeper; undefined before start, and if it signs no receipts. */
  readonly keeper?: Hex | undefined;
  /** How it stands with its copies; undefined before start, and outside of a group. */
  readonly group?: GroupStatus | undefined;
  /** The node itself, for use in the same process. */
  readonly storage: Storage;
  /** Drops what is no longer kept, at once. */
  collect(): Promise<void>;
}
