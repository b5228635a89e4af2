import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { steadyNow } from "@conun/sdk/internal";
import { LRUCache } from "lru-cache";
import { digestIn } from "../store/block-digest.ts";
import { scopeOf } from "./storage-peers.ts";
import { serverOptionsFor } from "./storage-tls.ts";

/** Milliseconds after the last offer or announcement at which the port is closed. */
const IDLE_MS = 600_000;
/** Times that one block is sent for each offer. */
const COPIES = 8;
/** Beyond this number, the oldest offers are withdrawn. */
const MAX_OFFERS = 65_536;
const MAX_CONNECTIONS = 128;
/** Milliseconds of the upload rate that may be promised ahead; further requests are refused. */
const BACKLOG_MS = 10_000;
/** Milliseconds that a connection may be silent. */
const SILENT_MS = 30_000;
/** Bytes that are written at a time. */
const PIECE_BYTES = 64 * 1024;

export interface BlockServerOptions {
  /** Address to listen on; all of them if undefined. */
  readonly host: string | undefined;
  /** By default, the system chooses one. */
  readonly port?: number | undefined;
  /** Whether it serves only those who have its {@link BlockServer.key}, over TLS. */
  readonly hasKey?: boolean | undefined;
  /** Called the first time that it cannot listen. */
  readonly onListenError?: ((error: Error) => void) | undefined;
  /** A block that was fetched, unless it has been deleted since. */
  readonly read: (cid: string) => Promise<Uint8Array | undefined>;
  readonly upload: UploadLimit;
}

/** Spaces uploads so that together they stay within a rate. */
export class UploadLimit {
  readonly #bytesPerMs: number;
  #freeAt = 0;

  constructor(megabits: number) {
    this.#bytesPerMs = (megabits * 1000) / 8;
  }

  /** Reserves the time for some bytes. Returns the milliseconds to wait first, or undefined if that would be too long. */
  reserve(bytes: number): number | undefined {
    const now = steadyNow();
    const wait = Math.max(0, this.#freeAt - now);
    if (wait > BACKLOG_MS) return undefined;
    this.#freeAt = now + wait + bytes / this.#bytesPerMs;
    return wait;
  }
}

interface Offer {
  /** Set while the block is being fetched. */
  pending: Promise<Uint8Array> | undefined;
  copies: number;
}

/** Serves the offered blocks, and nothing else, as a trustless gateway does. It listens only while there are offers. */
export class BlockServer {
  readonly key: string | undefined;
  readonly #options: BlockServerOptions;
  readonly #offers = new LRUCache<string, Offer>({ maxSize: MAX_OFFERS, sizeCalculation: () => 1 });
  #listening: Promise<Server> | undefined;
  #idle: NodeJS.Timeout | undefined;
  #hasFailed = false;

  constructor(options: BlockServerOptions) {
    this.#options = options;
    this.key = options.hasKey ? randomBytes(32).toString("hex") : undefined;
  }

  /** Offers a block that is cached, or one that is being fetched and verified. Whoever asks for it early waits. */
  offer(cid: string, pending?: Promise<Uint8Array>): void {
    this.#stayOpen();
    const digest = digestIn(cid);
    if (this.#offers.peek(digest)?.pending !== undefined) return;
    const offer: Offer = { pending, copies: COPIES };
    this.#offers.set(digest, offer);
    pending?.then(
      () => Object.assign(offer, { pending: undefined }),
      () => this.#offers.delete(digest),
    );
  }

  /** Starts listening; throws if that fails. */
  async port(): Promise<number> {
    this.#stayOpen();
    this.#listening ??= this.#listen().catch((error: Error) => {
      if (!this.#hasFailed) this.#options.onListenError?.(error);
      this.#hasFailed = true;
      this.#listening = undefined;
      throw error;
    });
    return ((await this.#listening).address() as AddressInfo).port;
  }

  close(): void {
    clearTimeout(this.#idle);
    this.#offers.clear();
    this.#listening?.then((server) => server.close().closeAllConnections()).catch(() => undefined);
    this.#listening = undefined;
  }

  #stayOpen(): void {
    clearTimeout(this.#idle);
    this.#idle = setTimeout(() => this.close(), IDLE_MS).unref();
  }

  async #listen(): Promise<Server> {
    const { host, port = 0 } = this.#options;
    const times = { requestTimeout: SILENT_MS, handshakeTimeout: SILENT_MS };
    const server: Server =
      this.key === undefined ? createServer(times) : createTlsServer({ ...times, ...serverOptionsFor(this.key) });
    server.on("request", (request, response) => {
      this.#serve(request, response).catch(() => response.destroy());
    });
    server.maxConnections = MAX_CONNECTIONS;
    server.setTimeout(SILENT_MS).unref();
    await once(server.listen({ port, host }), "listening");
    // A connection that could not be accepted concerns only its peer.
    return server.on("error", () => undefined);
  }

  async #serve({ method, url = "", headers, socket }: IncomingMessage, response: ServerResponse): Promise<void> {
    const { read, upload } = this.#options;
    const [, cid = ""] = /^\/ipfs\/(\w+)\?format=raw$/.exec(url) ?? [];
    const offer = cid === "" ? undefined : this.#offers.peek(digestIn(cid));
    if (method !== "GET" || offer === undefined || offer.copies === 0 || upload.reserve(0) === undefined) {
      response.writeHead(404).end();
      return;
    }
    offer.copies--;
    // A local network is faster than compression.
    const isPacked =
      scopeOf(socket.remoteAddress ?? "") === "public" && /\bgzip\b/.test(`${headers["accept-encoding"]}`);
    // The headers go first: they tell the peer that this machine is reachable and worth waiting for.
    response.writeHead(200, {
      "content-type": "application/vnd.ipld.raw",
      ...(isPacked && { "content-encoding": "gzip" }),
    });
    response.flushHeaders();
    const block = await (offer.pending ?? read(cid));
    const body = block && isPacked ? await promisify(gzip)(block, { level: 1 }) : block;
    if (body === undefined) throw new Error("the block is no longer cached");
    for (let at = 0; at < body.length && !response.destroyed; at += PIECE_BYTES) {
      const piece = body.subarray(at, at + PIECE_BYTES);
      const wait = upload.reserve(piece.length);
      if (wait === undefined) throw new Error("the upload limit is reached");
      // Timers are too coarse for shorter waits, which add up until they are long enough.
      if (wait > 10) await sleep(wait, undefined, { ref: false });
      response.write(piece);
    }
    response.end();
  }
}
