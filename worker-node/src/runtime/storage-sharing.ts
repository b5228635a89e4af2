import type { GetOptions } from "@conun/sdk/storage";
import {
  announceBlock,
  type BlockSource,
  fetchBlock,
  httpBlockSource,
  isHttpAddress,
  MAX_BLOCK_BYTES,
  ProviderBook,
  parseCid,
  readBytes,
  send,
  within,
} from "@conun/sdk/storage/parts";
import type { Config } from "../config/schema.ts";
import type { EngineBlocks } from "../store/engine-blocks.ts";
import type { StorageClients } from "./storage.ts";
import { peerUrl, type Scope, scopeOfService } from "./storage-peers.ts";
import { BlockServer, UploadLimit } from "./storage-server.ts";

/** Milliseconds for an announcement, for a peer to begin its answer, and for its whole block. */
const TIMEOUT_MS = { announce: 10_000, reach: 3_000, block: 30_000 } as const;
/** Peers that are tried for one block. */
const PEERS_TRIED = 2;
/** A download stops asking peers after this many failures. Each block from a peer forgives half a failure. */
const PEER_FAILURES = 8;

export interface SharingParts {
  readonly blocks: Pick<EngineBlocks, "read">;
  readonly config: Pick<Config["storage"], "share" | "share_mbit">;
  readonly storages: Pick<StorageClients, "isConfigured">;
  readonly signal: AbortSignal;
}

type KeepBlock = NonNullable<GetOptions["keepBlock"]>;

/** The storage service that introduces the workers of a download to one another. */
interface Tracker {
  readonly url: string;
  readonly scope: Scope;
  readonly server: BlockServer;
}

/** Fetches the blocks of large programs from other workers and from all mirrors, and serves them to other workers. */
export class ProgramSharing {
  readonly #parts: SharingParts;
  readonly #book = new ProviderBook();
  /** Peers of a service on this machine are on this machine too, and need no open port. */
  readonly #servers: Readonly<Record<"loopback" | "open", BlockServer>>;

  constructor(parts: SharingParts) {
    this.#parts = parts;
    const serving = { read: (cid: string) => parts.blocks.read(cid), upload: new UploadLimit(parts.config.share_mbit) };
    this.#servers = {
      loopback: new BlockServer({ ...serving, host: "127.0.0.1" }),
      open: new BlockServer({ ...serving, host: undefined }),
    };
    parts.signal.addEventListener("abort", () => {
      for (const server of Object.values(this.#servers)) server.close();
    });
  }

  /**
   * How one program is fetched.
   *
   * @param keep Caches its blocks, from where they are served.
   */
  optionsFor(providers: readonly string[], keep: KeepBlock, stop: AbortSignal): GetOptions {
    const signal = AbortSignal.any([stop, this.#parts.signal]);
    const mirrors = providers.filter(isHttpAddress);
    const tracker = this.#trackerAt(mirrors[0]);
    const download = new Download(mirrors, tracker, this.#book, signal);
    return {
      startsAnywhere: true,
      keepBlock: (cid, fetch) => {
        // The usual way also asks the network's other services, and says best what went wrong.
        const block = keep(cid, () => download.block(cid).catch(fetch));
        if (!signal.aborted) tracker?.server.offer(cid, block);
        return block;
      },
    };
  }

  #trackerAt(url: string | undefined): Tracker | undefined {
    const { config, storages } = this.#parts;
    if (url === undefined || !config.share) return undefined;
    const scope = scopeOfService(url, storages.isConfigured(url));
    return { url, scope, server: this.#servers[scope === "loopback" ? scope : "open"] };
  }
}

/** The download of one program. Every block is verified against its CID, whoever sends it. */
class Download {
  readonly #mirrors: readonly BlockSource[];
  readonly #book: ProviderBook;
  readonly #signal: AbortSignal;
  #tracker: Tracker | undefined;
  #failures = 0;
  #turn: number;

  constructor(mirrors: readonly string[], tracker: Tracker | undefined, book: ProviderBook, signal: AbortSignal) {
    this.#mirrors = mirrors.map((url) => httpBlockSource({ url }));
    this.#turn = Math.floor(Math.random() * mirrors.length);
    this.#tracker = tracker;
    this.#book = book;
    this.#signal = signal;
  }

  async block(text: string): Promise<Uint8Array> {
    const cid = parseCid(text);
    const fetching = { book: this.#book, signal: this.#signal };
    for (const peer of await this.#peersFor(text)) {
      const block = await fetchBlock(cid, [peer], { ...fetching, timeout: TIMEOUT_MS.block }).catch(() => undefined);
      this.#failures = Math.max(0, this.#failures + (block === undefined ? 1 : -0.5));
      if (block !== undefined) return block;
    }
    const first = this.#turn++ % this.#mirrors.length;
    const mirrors = [...this.#mirrors.slice(first), ...this.#mirrors.slice(0, first)];
    return fetchBlock(cid, mirrors, { ...fetching, allowsSlow: true });
  }

  async #peersFor(cid: string): Promise<readonly BlockSource[]> {
    const tracker = this.#tracker;
    if (tracker === undefined || this.#failures >= PEER_FAILURES) return [];
    try {
      const holders = await within(tracker.url, TIMEOUT_MS.announce, this.#signal, async (signal) =>
        announceBlock(tracker.url, cid, await tracker.server.port(), signal),
      );
      const urls = holders.flatMap((holder) => peerUrl(holder, tracker.scope) ?? []);
      return urls
        .filter((url) => !this.#book.isBad(url))
        .slice(0, PEERS_TRIED)
        .map(peerSource);
    } catch {
      // An older service, a plain gateway, or no port to listen on.
      this.#tracker = undefined;
      return [];
    }
  }
}

/** No redirect of a peer is followed. It must begin its answer soon: most unreachable ones drop packets silently. */
function peerSource(url: string): BlockSource {
  return {
    name: url,
    async get(cid, signal) {
      const request = { path: `ipfs/${cid}?format=raw`, headers: { accept: "application/vnd.ipld.raw" } };
      const response = await within(url, TIMEOUT_MS.reach, signal, (soon) =>
        send({ url }, { ...request, signal: soon }),
      );
      return readBytes(response, MAX_BLOCK_BYTES);
    },
  };
}
