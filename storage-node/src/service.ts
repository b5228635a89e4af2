import type { Server } from "node:http";
import { isIP } from "node:net";
import { join } from "node:path";
import { PROTOCOL_VERSION } from "@conun/sdk/internal";
import { LOG_LIMITS, LogBook } from "@conun/sdk/internal/database";
import { NetworkLookup } from "@conun/sdk/internal/pools";
import {
  type GroupStatus,
  httpStorage,
  type Storage,
  type StorageLogger,
  type StorageService,
  type StorageServiceOptions,
} from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import { AnnouncementBook } from "./announcement-book.ts";
import { Checkpoints } from "./checkpoints/checkpoints.ts";
import { CheckpointCopies } from "./checkpoints/copies.ts";
import { ExclusionLists } from "./exclusion-lists.ts";
import type { Group } from "./group/group.ts";
import { asMember, Member } from "./group/member.ts";
import { HeartbeatBook } from "./heartbeat-book.ts";
import { HeliaStorage } from "./helia-storage.ts";
import type { HttpServerOptions } from "./http-options.ts";
import { portOf, startHttpServer, stopHttpServer } from "./http-server.ts";
import { Keeper } from "./keeper.ts";
import { type KeeperKey, openKeeperKey } from "./keeper-key.ts";
import { LateJobs } from "./late-jobs.ts";
import { openDatabase } from "./ledger.ts";
import { LoadBook } from "./load-book.ts";
import { OutputUploads } from "./output-uploads.ts";
import { Relay } from "./relay.ts";
import { DEFAULT_QUOTA, silent } from "./settings.ts";

/** Addresses that mean "all of this machine", and the one to use on the machine itself. */
const UNSPECIFIED: ReadonlyMap<string, string> = new Map([
  ["0.0.0.0", "127.0.0.1"],
  ["::", "::1"],
]);

/** Logs take at most this share of the quota, in addition to it. */
const LOG_SHARE = 0.1;

/** A storage service; `start` resolves when it listens. `docs/reference/storage.md` describes its requests. */
export function createStorageService(options: StorageServiceOptions): StorageService {
  return new Service(options.group === undefined ? options : asMember(options));
}

class Service implements StorageService {
  readonly #options: StorageServiceOptions;
  readonly #logger: StorageLogger;
  readonly #node: HeliaStorage;
  readonly #host: string;
  readonly #member: Member | undefined;
  #group: Group | undefined;
  #server: Server | undefined;
  #key: KeeperKey | undefined;
  #late: LateJobs | undefined;
  #relay: Relay | undefined;
  #heartbeats: HeartbeatBook | undefined;
  #logs: LogBook | undefined;
  #chain: NetworkLookup | undefined;

  constructor(options: StorageServiceOptions) {
    this.#options = options;
    this.#logger = options.logger ?? silent;
    this.#host = options.host ?? "127.0.0.1";
    const base = `/ip${isIP(this.#host) === 6 ? 6 : 4}/${this.#host}/tcp`;
    const { libp2pPort = 0, webSocketPort } = options;
    const listen = [`${base}/${libp2pPort}`, ...(webSocketPort === undefined ? [] : [`${base}/${webSocketPort}/ws`])];
    this.#member = options.group && new Member(options.group, this.#logger);
    const otherAddresses = () => this.#group?.addresses() ?? this.#publicUrls();
    this.#node = new HeliaStorage({ ...options, listen, otherAddresses }, this.#member);
  }

  get url(): string {
    return this.#options.publicUrl ?? this.#localUrl;
  }

  get #localUrl(): string {
    if (this.#server === undefined) throw new Error("the storage service does not run");
    const host = UNSPECIFIED.get(this.#host) ?? this.#host;
    return `http://${isIP(host) === 6 ? `[${host}]` : host}:${portOf(this.#server)}`;
  }

  get multiaddrs(): readonly string[] {
    return this.#node.multiaddrs;
  }

  get peerId(): string {
    return this.#node.status().peerId;
  }

  get keeper(): Hex | undefined {
    return this.#key?.address as Hex | undefined;
  }

  get group(): GroupStatus | undefined {
    return this.#group?.status();
  }

  get storage(): Storage {
    return this.#node;
  }

  async collect(): Promise<void> {
    await this.#late?.look();
    await this.#group?.funding?.round();
    await this.#node.collect();
  }

  async start(): Promise<void> {
    if (this.#server !== undefined) return;
    const { httpPort = 0, token, quotaBytes = DEFAULT_QUOTA, maxObjectBytes = quotaBytes } = this.#options;
    const { assignments: lookup, dataDir, retention, now = Date.now } = this.#options;
    const writes = token === undefined ? "all" : "token";
    const member = this.#member;
    await this.#node.start();
    try {
      const keeping = { maxSeconds: retention?.maxSeconds, now };
      const uploads = new OutputUploads(this.#node, { lookup, isMember: member !== undefined, quotaBytes, ...keeping });
      const isKeeper = this.#options.keeper === true;
      if (member !== undefined) this.#key = member.keeperKey(isKeeper);
      else if (isKeeper) this.#key ??= openKeeperKey(dataDir);
      this.#chain = this.#options.relay && new NetworkLookup(this.#options.relay);
      const group = await member?.join({ node: this.#node, uploads, chain: this.#chain, now }, this.#options);
      const signing = { book: this.#node.receipts, uploads: token === undefined ? undefined : uploads, ...keeping };
      const relay = this.#createRelay();
      const offered = {
        service: "conun-storage",
        protocol: PROTOCOL_VERSION,
        writes,
        // Without it, a worker of 0.3.0 could not store the output files of a batch that it has claimed: docs/design/protocol.md.
        holdsFiles: true,
        keeper: this.keeper,
        relay: relay !== undefined,
        ...(group?.funding && { takesReleases: true }),
      };
      this.#heartbeats = new HeartbeatBook({ dataDir, logger: this.#logger, now });
      await this.#heartbeats.load();
      const exclusions = new ExclusionLists(dataDir);
      await exclusions.load();
      this.#server = await startHttpServer({
        node: this.#node,
        host: this.#host,
        port: httpPort,
        token,
        maxObjectBytes,
        compress: this.#options.compress,
        uploads,
        heartbeats: this.#heartbeats,
        loads: new LoadBook({ now, isOpenNetwork: this.#options.group?.isOpenNetwork }),
        announcements: new AnnouncementBook(now),
        exclusions,
        logs: this.#openLogs(),
        checkpoints: await this.#openCheckpoints(),
        keeper: this.#key && new Keeper(this.#node, { key: this.#key, group, ...signing }),
        relay,
        group,
        logger: this.#logger,
        status: () => ({
          ...this.#node.status(),
          ...offered,
          url: this.url,
          group: group?.status(),
          room: group?.funding?.room,
        }),
      });
      this.#group = group;
      group?.start();
      this.#relay = relay;
      relay?.start();
      const isSettled = lookup?.isSettled;
      const { jobs } = this.#node;
      this.#late = isSettled && new LateJobs({ jobs, uploads, isSettled, logger: this.#logger, ...keeping });
    } catch (error) {
      await this.#node.stop();
      throw error;
    }
    this.#logger.info("storage service runs", { url: this.url, peer: this.multiaddrs, keeper: this.keeper });
    const local = this.#host === "::1" || this.#host.startsWith("127.");
    if (token === undefined && !local) {
      this.#logger.warn("anybody who reaches this service can fill it: set a token", { host: this.#host });
    }
  }

  async stop(): Promise<void> {
    const server = this.#server;
    if (server === undefined) return;
    this.#server = undefined;
    await this.#relay?.stop();
    await this.#late?.stop();
    await Promise.all([this.#group?.stop(), stopHttpServer(server)]);
    this.#group = undefined;
    await this.#heartbeats?.save();
    this.#logs?.close();
    this.#chain?.close();
    await this.#node.stop();
    this.#logger.info("storage service stopped");
  }

  #openLogs(): HttpServerOptions["logs"] {
    const { assignments, dataDir, now = Date.now, quotaBytes = DEFAULT_QUOTA } = this.#options;
    const totalBytes = Math.min(LOG_LIMITS.totalBytes, LOG_SHARE * quotaBytes);
    const logsPath = dataDir === null ? ":memory:" : join(dataDir, "logs.sqlite");
    this.#logs = new LogBook((schema) => openDatabase(logsPath, schema), { ...LOG_LIMITS, totalBytes }, now);
    const lookup = assignments ?? this.#chain?.lookup;
    return lookup && { book: this.#logs, lookup };
  }

  async #openCheckpoints(): Promise<Checkpoints | undefined> {
    const { dataDir, group, now = Date.now } = this.#options;
    if (this.#chain === undefined) return undefined;
    const copies = new CheckpointCopies(dataDir, this.#node.jobFiles, now);
    await copies.load();
    return new Checkpoints(this.#chain, () => group?.isOpenNetwork?.() !== true, copies);
  }

  #createRelay(): Relay | undefined {
    const { relay: network, dataDir, token, group } = this.#options;
    if (network === undefined) return undefined;
    const isOther = ({ account }: { account: Hex }): boolean => account.toLowerCase() !== group?.self.toLowerCase();
    return new Relay({
      ...{ network, dataDir, logger: this.#logger },
      storage: () => httpStorage({ url: this.#localUrl, token }),
      release: group === undefined ? (cid) => this.#node.unpin(cid) : undefined,
      others: () => (group?.members() ?? []).filter(isOther).map(({ url }) => url),
    });
  }

  /** Listening on all addresses says nothing about which of them others can reach. */
  #publicUrls(): readonly string[] {
    const known = this.#options.publicUrl !== undefined || !UNSPECIFIED.has(this.#host);
    return known && this.#server !== undefined ? [this.url] : [];
  }
}
