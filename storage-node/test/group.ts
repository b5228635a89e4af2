import { rmSync } from "node:fs";
import { createServer, type IncomingMessage, request, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { GroupMember } from "@conun/sdk/internal/storage";
import { httpStorage, type ServiceClient } from "@conun/sdk/storage";
import {
  createStorageService,
  type GroupOptions,
  type GroupStatus,
  type StorageService,
  type StorageServiceOptions,
} from "@conun/storage-node";
import type { Hex } from "@conun/vm";
import { id, Wallet } from "ethers";
import { Bench } from "../../sdk/test/storage/helpers.ts";
import { until } from "../../test/lib/until.ts";

export type Settings = Partial<Omit<StorageServiceOptions, "group">> & { readonly group?: Partial<GroupOptions> };

const PREFIX = "/storage";
export const KEEPER = new Wallet(id("keeper"));

/** A member behind a proxy of its own, which takes a prefix off, and can misbehave. */
export class TestMember {
  readonly wallet: Wallet;
  readonly dataDir: string;
  /** Method and path of all that it was asked. */
  readonly asked: string[] = [];
  /** Whether requests get no answer; whether the blocks that other members get are wrong. */
  fault: "silent" | "forging" | undefined;
  /** Called before each request is passed on. */
  onAsked: ((line: string) => void) | undefined;
  /** Where the proxy leads to. */
  target = "";
  service: StorageService | undefined;
  readonly #proxy: Server = createServer((from, to) => this.#pass(from, to));
  readonly #options: StorageServiceOptions;

  constructor(name: string, dataDir: string, members: () => readonly GroupMember[], settings: Settings) {
    this.wallet = new Wallet(id(name));
    this.dataDir = dataDir;
    const group = { self: this.account, key: this.wallet.privateKey, keeperKey: KEEPER.privateKey, members };
    this.#options = { dataDir, ...settings, group: { ...group, ...settings.group } };
  }

  get account(): Hex {
    return this.wallet.address as Hex;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#proxy.address() as AddressInfo).port}${PREFIX}`;
  }

  get client(): ServiceClient {
    return httpStorage({ url: this.url, token: this.#options.token });
  }

  get status(): GroupStatus {
    const status = this.service?.group;
    if (status === undefined) throw new Error("this member does not run");
    return status;
  }

  listen(): Promise<void> {
    return new Promise((resolve) => this.#proxy.listen(0, "127.0.0.1", resolve));
  }

  async start(): Promise<void> {
    const service = createStorageService(this.#options);
    await service.start();
    [this.service, this.target] = [service, service.url];
  }

  async stop(): Promise<void> {
    const { service } = this;
    [this.service, this.target] = [undefined, ""];
    await service?.stop();
  }

  /** Ends it, and removes all that it had. */
  async burn(): Promise<void> {
    await this.stop();
    rmSync(this.dataDir, { recursive: true, force: true });
  }

  async close(): Promise<void> {
    this.#proxy.close().closeAllConnections();
    await this.stop();
  }

  #pass(from: IncomingMessage, to: ServerResponse): void {
    const [{ method, headers }, path] = [from, from.url?.slice(PREFIX.length) ?? ""];
    this.asked.push(`${method} ${path}`);
    this.onAsked?.(`${method} ${path}`);
    if (this.fault === "silent") return;
    if (this.fault === "forging" && path.startsWith("/v0/group/blocks/")) return void to.end("other bytes");
    if (this.target === "") return void to.writeHead(502).end();
    const onward = request(`${this.target}${path}`, { method, headers }, (answer) => {
      answer.on("error", () => to.destroy()).pipe(to.writeHead(answer.statusCode ?? 502, answer.headers));
    });
    from.pipe(onward.on("error", () => to.destroy()));
  }
}

/** Storage services that are one group. Their accounts are the same each time, and so is who keeps what. */
export class TestGroup {
  /** Who is on the list. */
  members: TestMember[] = [];
  readonly #all: TestMember[] = [];
  readonly #bench = new Bench();
  readonly #settings: Settings;

  constructor(settings: Settings = {}) {
    this.#settings = settings;
  }

  get list(): GroupMember[] {
    return this.members.map(({ account, url }) => ({ account, url }));
  }

  /** Puts one more on the list, which does not run yet. */
  async enlist(settings: Settings = {}): Promise<TestMember> {
    const all = { ...this.#settings, ...settings, group: { ...this.#settings.group, ...settings.group } };
    const member = new TestMember(`member ${this.#all.length}`, this.#bench.folder(), () => this.list, all);
    this.#all.push(member);
    await member.listen();
    this.members.push(member);
    return member;
  }

  /** Starts more members, and waits until all that run see each other. */
  async add(count: number, settings: Settings = {}): Promise<[TestMember, TestMember, TestMember, TestMember]> {
    const added: TestMember[] = [];
    while (added.length < count) added.push(await this.enlist(settings));
    await Promise.all(added.map((member) => member.start()));
    const running = this.members.filter(({ service }) => service !== undefined);
    const sees = ({ status }: TestMember) =>
      status.lastRepair !== null && status.members.filter(({ away }) => !away).length >= running.length;
    await until("all see each other", () => running.every(sees));
    return added as [TestMember, TestMember, TestMember, TestMember];
  }

  /** The members on the list that run and have some content whole and pinned. */
  async holders(cid: string): Promise<TestMember[]> {
    const told = this.members.map(async (member) => {
      if (member.target === "") return [];
      const { complete, pin } = await (await fetch(`${member.target}/v0/objects/${cid}`)).json();
      return complete && pin !== null ? [member] : [];
    });
    return (await Promise.all(told)).flat();
  }

  /** Waits until each content has a number of copies, exactly or at least. */
  async copied(cids: readonly string[], copies: number, how: "exactly" | "at least" = "at least"): Promise<void> {
    for (const cid of cids) {
      const isRight = ({ length }: readonly unknown[]) => (how === "exactly" ? length === copies : length >= copies);
      await until(`${how} ${copies} copies of ${cid}`, async () => isRight(await this.holders(cid)), { seconds: 60 });
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.#all.map((member) => member.close()));
    await this.#bench.clean();
  }
}
