import type { LoadOptions } from "@conun/sdk/internal";
import { accessHeaders, totalSize } from "@conun/sdk/internal";
import { isHttpAddress, LEAF_BYTES, ProviderBook } from "@conun/sdk/internal/storage";
import type { GetOptions, Stored } from "@conun/sdk/storage";
import { LRUCache } from "lru-cache";
import type { Logger } from "pino";
import type { Config } from "../config/schema.ts";
import { type EngineBlocks, LEAST_SHARED_BYTES } from "../store/engine-blocks.ts";
import type { StorageClients } from "./storage.ts";
import { Download, type Swarm } from "./storage-download.ts";
import { type Scope, scopeOfService } from "./storage-peers.ts";
import { BlockServer, UploadLimit } from "./storage-server.ts";

/** The most recently used layers are announced again and again, because a service forgets after five minutes. */
const SEEDING = { layers: 128, everyMs: 240_000 } as const;

/** The blocks of container images that this machine keeps. */
interface LayerBlocks {
  read(cid: string): Promise<Uint8Array | undefined>;
  has(cid: string): Promise<boolean>;
  keep(cid: string, fetch: () => Promise<Uint8Array>): Promise<Uint8Array>;
  hasRoomFor(imageBytes: number): Promise<boolean>;
  blocksOf(layer: Stored): Promise<string[]>;
}

export interface SharingParts {
  readonly blocks: Pick<EngineBlocks, "read">;
  readonly images: LayerBlocks;
  readonly config: Pick<Config["storage"], "share" | "share_mbit" | "share_port">;
  readonly storages: Pick<StorageClients, "isConfigured" | "spares">;
  readonly log?: Logger | undefined;
  readonly signal: AbortSignal;
}

type KeepBlock = NonNullable<GetOptions["keepBlock"]>;

const needsInvitation = (url: string): boolean => accessHeaders(url).authorization !== undefined;

/** Fetches the blocks of large programs and images from other workers and from all mirrors, and serves them to other workers. */
export class ProgramSharing {
  readonly #parts: SharingParts;
  readonly #book = new ProviderBook();
  readonly #upload: UploadLimit;
  readonly #servers = new Map<string, BlockServer>();
  /** By a layer's CID: what announces it. */
  readonly #seeded = new LRUCache<string, Download>({ max: SEEDING.layers });

  constructor(parts: SharingParts) {
    this.#parts = parts;
    this.#upload = new UploadLimit(parts.config.share_mbit);
    const renewing = setInterval(() => void this.#renew(), SEEDING.everyMs).unref();
    parts.signal.addEventListener("abort", () => {
      clearInterval(renewing);
      for (const server of this.#servers.values()) server.close();
    });
  }

  /**
   * How one program is fetched.
   *
   * @param keep Caches its blocks, from where they are served.
   */
  optionsFor(providers: readonly string[], keep: KeepBlock, stop: AbortSignal): GetOptions {
    return { startsAnywhere: true, keepBlock: this.#fetcher(providers, keep, stop) };
  }

  /** Loads an image with the help of other workers. Afterwards they can get its layers here, also if it was cached. */
  async loadImage<T>(
    layers: readonly Stored[],
    providers: readonly string[],
    stop: AbortSignal,
    load: (getImageBlock: LoadOptions["getImageBlock"]) => Promise<T>,
  ): Promise<T> {
    const { images } = this.#parts;
    const swarm = this.#swarmAt(providers);
    const bytes = totalSize(layers);
    if (swarm === undefined || bytes < LEAST_SHARED_BYTES) return load(undefined);
    const hasRoom = await images.hasRoomFor(bytes);
    const keep: KeepBlock = (cid, fetch) => (hasRoom ? images.keep(cid, fetch) : fetch());
    const loaded = await load(this.#fetcher(providers, keep, stop));
    void this.#seed(layers, swarm);
    return loaded;
  }

  #fetcher(providers: readonly string[], keep: KeepBlock, stop: AbortSignal) {
    const signal = AbortSignal.any([stop, this.#parts.signal]);
    const swarm = this.#swarmAt(providers);
    const download = new Download(providers.filter(isHttpAddress), swarm, this.#book, signal);
    return (cid: string, fetch: () => Promise<Uint8Array>, file?: string): Promise<Uint8Array> => {
      // The usual way also asks the network's other services, and says best what went wrong.
      const block = keep(cid, () => download.block(cid, file).catch(fetch));
      if (!signal.aborted) swarm?.server.offer(cid, block);
      return block;
    };
  }

  async #seed(layers: readonly Stored[], swarm: Swarm): Promise<void> {
    const { images, signal } = this.#parts;
    const announcer = new Download([], swarm, this.#book, signal);
    for (const layer of layers.filter(({ size }) => size > LEAF_BYTES)) {
      const blocks = await images.blocksOf(layer).catch(() => []);
      if (blocks.length === 0 || signal.aborted) continue;
      for (const cid of blocks) swarm.server.offer(cid);
      this.#seeded.set(layer.cid, announcer);
      await announcer.announce(layer.cid);
    }
  }

  async #renew(): Promise<void> {
    for (const [cid, announcer] of [...this.#seeded]) {
      if (await this.#parts.images.has(cid)) await announcer.announce(cid);
      else this.#seeded.delete(cid);
    }
  }

  #swarmAt(providers: readonly string[]): Swarm | undefined {
    const { config, storages } = this.#parts;
    const mirrors = providers.filter(isHttpAddress);
    // Any block may come from the network's own services, so no other one may learn the key.
    const isClosed = [...mirrors, ...storages.spares].some(needsInvitation);
    const services = isClosed ? mirrors.filter(needsInvitation) : mirrors;
    if (services[0] === undefined || !config.share) return undefined;
    const scopeAt = (url: string): Scope => {
      const scope = scopeOfService(url, storages.isConfigured(url));
      // A lab's server may have a public address while its desktops have private ones.
      return isClosed && scope === "public" ? "private" : scope;
    };
    const scope = scopeAt(services[0]);
    return { trackers: services.filter((url) => scopeAt(url) === scope), scope, server: this.#server(scope, isClosed) };
  }

  #server(scope: Scope, hasKey: boolean): BlockServer {
    const { blocks, images, config, log } = this.#parts;
    // Peers of a service on this machine are on this machine too, and need no open port.
    const host = scope === "loopback" ? "127.0.0.1" : undefined;
    const name = `${host} ${hasKey}`;
    const server =
      this.#servers.get(name) ??
      new BlockServer({
        host,
        port: config.share_port,
        hasKey,
        upload: this.#upload,
        read: async (cid) => (await images.read(cid)) ?? blocks.read(cid),
        onListenError: ({ message }) =>
          log?.warn({ cause: message, hint: "Set storage.share_port to a free port." }, "downloads are not shared"),
      });
    this.#servers.set(name, server);
    return server;
  }
}
