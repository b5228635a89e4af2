import { steadyNow } from "@conun/sdk/internal";
import { announce } from "@conun/sdk/internal/pools";
import {
  type BlockSource,
  checkBlock,
  fetchBlock,
  httpBlockSource,
  MAX_BLOCK_BYTES,
  type ProviderBook,
  parseCid,
  readBytes,
  StorageError,
  send,
  within,
} from "@conun/sdk/internal/storage";
import PQueue from "p-queue";
import { PeerPace } from "./storage-pace.ts";
import { peerUrl, type Scope } from "./storage-peers.ts";
import type { BlockServer } from "./storage-server.ts";
import { fetchWithKey } from "./storage-tls.ts";

/** Milliseconds for an announcement, for a peer to begin its answer, and for its whole block. */
const TIMEOUT_MS = { announce: 15_000, reach: 3_000, block: 30_000 } as const;
/** On a congested network, a peer has this multiple of the announcement's time to begin its answer. */
const REACH_FACTOR = 4;
/** Of all layers together. With more, blocks on a slow link take so long that good peers time out. */
const BLOCKS_AT_ONCE = 4;
/** Peers that are tried for one block. */
const PEERS_TRIED = 2;

/** How the workers of a download find one another. */
export interface Swarm {
  /** Storage services, of which the first that answers introduces them. */
  readonly trackers: readonly string[];
  readonly scope: Scope;
  readonly server: BlockServer;
}

/** The download of one program or image. Every block is verified against its CID, whoever sends it. */
export class Download {
  readonly #mirrors: readonly BlockSource[];
  readonly #swarm: Swarm | undefined;
  readonly #book: ProviderBook;
  readonly #signal: AbortSignal;
  readonly #peers = new PeerPace();
  readonly #trackers = new PeerPace();
  readonly #queue = new PQueue({ concurrency: BLOCKS_AT_ONCE });
  #turn: number;

  constructor(mirrors: readonly string[], swarm: Swarm | undefined, book: ProviderBook, signal: AbortSignal) {
    this.#mirrors = mirrors.map((url) => httpBlockSource({ url }));
    this.#turn = Math.floor(Math.random() * mirrors.length);
    this.#swarm = swarm;
    this.#book = book;
    this.#signal = signal;
  }

  /** @param file The CID of the layer that contains the block. */
  block(cid: string, file?: string): Promise<Uint8Array> {
    return this.#queue.add(() => this.#fetch(cid, file));
  }

  async #fetch(cid: string, file: string | undefined): Promise<Uint8Array> {
    const named = (await this.announce(cid, file)).filter(({ name }) => !this.#book.isBad(name));
    for (const peer of this.#peers.choose(named, steadyNow()).slice(0, PEERS_TRIED)) {
      const block = await this.#ask(peer, cid);
      if (block !== undefined) return block;
    }
    const first = this.#turn++ % this.#mirrors.length;
    const mirrors = [...this.#mirrors.slice(first), ...this.#mirrors.slice(0, first)];
    const began = steadyNow();
    const block = await fetchBlock(parseCid(cid), mirrors, {
      book: this.#book,
      signal: this.#signal,
      allowsSlow: true,
    });
    this.#peers.recordOrigin(steadyNow() - began);
    return block;
  }

  async #ask(peer: BlockSource, text: string): Promise<Uint8Array | undefined> {
    const cid = parseCid(text);
    const began = steadyNow();
    const timeout = Math.max(TIMEOUT_MS.block, this.#peers.excusedMs);
    const block = await within("A peer", timeout, this.#signal, async (signal) => {
      const bytes = await peer.get(cid, signal);
      await checkBlock(cid, bytes);
      return bytes;
    }).catch((error: unknown) => {
      if (error instanceof StorageError && error.code === "STORAGE_CORRUPT") this.#book.failed(peer.name, error.code);
      return undefined;
    });
    const endedAt = steadyNow();
    this.#peers.record(peer.name, { ms: endedAt - began, endedAt, hasFailed: block === undefined });
    return block;
  }

  /** Says that this worker serves a block or a whole layer. Returns others who do, and never throws. */
  async announce(cid: string, file?: string): Promise<readonly BlockSource[]> {
    if (this.#swarm === undefined) return [];
    const { trackers, scope, server } = this.#swarm;
    for (const name of trackers) {
      const began = steadyNow();
      if (this.#trackers.isAvoided(name, began)) continue;
      try {
        const holders = await within(name, TIMEOUT_MS.announce, this.#signal, async (signal) =>
          announce(name, cid, { port: await server.port(), key: server.key, file }, signal),
        );
        const reachMs = Math.max(TIMEOUT_MS.reach, REACH_FACTOR * (steadyNow() - began));
        return holders.flatMap((holder) => {
          const url = peerUrl(holder, scope);
          const isUnprotected = server.key !== undefined && holder.key === undefined;
          return url === undefined || isUnprotected ? [] : peerSource(url, holder.key, reachMs);
        });
      } catch {
        // A service that is down, a plain gateway, or no port to listen on.
        const endedAt = steadyNow();
        // Without another one, the block must come from that service anyway, so no time was lost.
        this.#trackers.record(name, { ms: trackers.length > 1 ? endedAt - began : 0, endedAt, hasFailed: true });
      }
    }
    return [];
  }
}

/** No redirect of a peer is followed. It must begin its answer soon: most unreachable ones drop packets silently. */
function peerSource(url: string, key: string | undefined, reachMs: number): BlockSource {
  return {
    // A worker that has restarted may have the same port, with a new key.
    name: `${url} ${key ?? ""}`,
    async get(cid, signal) {
      const request = { path: `ipfs/${cid}?format=raw`, headers: { accept: "application/vnd.ipld.raw" } };
      const response = await within(url, reachMs, signal, (soon) => {
        const fetch = key === undefined ? undefined : (target: unknown) => fetchWithKey(`${target}`, key, soon);
        return send({ url, fetch }, { ...request, signal: soon });
      });
      return readBytes(response, MAX_BLOCK_BYTES);
    },
  };
}
