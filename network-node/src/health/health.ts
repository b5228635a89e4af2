import { setTimeout as sleep } from "node:timers/promises";
import { PROTOCOL_VERSION } from "@conun/sdk/internal";
import type { GroupStatus } from "@conun/sdk/internal/storage";
import type { Head } from "../consensus/head.ts";
import type { MemberFolder } from "../folder/folder.ts";
import { accountOf } from "../folder/keys.ts";
import type { Logger } from "../log.ts";
import type { Chain } from "../member/chain.ts";
import type { Roster } from "../member/roster.ts";
import type { Supervised } from "../member/supervise.ts";
import { type Alert, alertsOf, type Readings } from "./alerts.ts";
import { readConnected, readDisk, readOthers, readStorage, readVersions } from "./probes.ts";
import { plainText, type Status } from "./status.ts";

export interface HealthOptions {
  readonly folder: MemberFolder;
  readonly roster: Pick<Roster, "seats">;
  readonly chain: Supervised<Chain>;
  /** How often its other parts were lost, by their names. */
  readonly crashes: () => Readonly<Record<string, number>>;
  readonly group: () => GroupStatus | undefined;
  readonly logger: Logger;
}

const SECONDS = {
  /** Between two looks at its own machine, and at the other members and the storage. */
  near: 15,
  far: 60,
  /** After a start of the chain it looks `often` for so long, and keeps from the log what passes by itself. */
  settling: 30,
  often: 2,
  /** A crash is told for so long. */
  shaky: 900,
} as const;

const steady = (): number => performance.now() / 1000;

/** Watches a member. It looks by its own clock: whoever asks gets what it saw last, and causes no work. */
export class Health {
  readonly #options: HealthOptions;
  readonly #account: string;
  readonly #ending = new AbortController();
  readonly #watching: Promise<void>;
  /** The chain that it saw last, since when, and what that has told. */
  #run: { chain?: Chain | undefined; since: number; engines?: Status["engines"] | undefined } = { since: steady() };
  #head: Pick<Head, "number" | "time"> = { number: 0, time: 0 };
  #blockAt = steady();
  #isCaughtUp = false;
  #connected: readonly string[] = [];
  #disk: Readings["disk"];
  #far: Pick<Readings, "others" | "storage"> & { at: number } = { others: [], storage: undefined, at: -SECONDS.far };
  #short = { objects: 0, since: 0 };
  readonly #crashed = new Map<string, { readonly crashes: number; readonly at: number }>();
  #logged: readonly Alert[] = [];

  constructor(options: HealthOptions) {
    this.#options = options;
    this.#account = accountOf(options.folder.keys);
    this.#watching = this.#watch();
  }

  readings(): Readings {
    const { seats } = this.#options.roster;
    const now = steady();
    this.#newest();
    const { objects, since } = this.#short;
    const away = this.#others().filter(({ account }) => !this.#connected.includes(account));
    return {
      ...{ silence: now - this.#blockAt, others: this.#far.others, disk: this.#disk, storage: this.#far.storage },
      underCopied: { objects, seconds: objects === 0 ? 0 : now - since },
      members: seats.length,
      missing: away.map(({ name }) => plainText(name)),
      parts: Array.from(this.#crashed, ([name, { crashes, at }]) => {
        return { name, crashes, isShaky: crashes > 0 && now - at < SECONDS.shaky };
      }),
    };
  }

  status(): Status {
    const { folder, roster, chain } = this.#options;
    const { number: block, time: blockTime } = this.#newest();
    return {
      ...{ name: folder.settings.name, country: folder.settings.country, account: this.#account },
      protocol: PROTOCOL_VERSION,
      isMember: roster.seats.some(({ account }) => account === this.#account),
      ...{ block, blockTime, time: Math.round(Date.now() / 1000) },
      isCatchingUp: !this.#isCaughtUp || chain.current !== this.#run.chain,
      ...{ peers: this.#connected.length, connected: [...this.#connected], engines: this.#run.engines ?? {} },
      alerts: alertsOf(this.readings()),
    };
  }

  /** Asks the chain now, so that `status` tells other members the same from then on. */
  async isCaughtUp(): Promise<boolean> {
    const chain = this.#options.chain.current;
    if (chain !== undefined && chain !== this.#run.chain) this.#run = { chain, since: steady() };
    this.#isCaughtUp = (await chain?.isCaughtUp()) === true;
    return this.#isCaughtUp;
  }

  /** Looks at its own machine now, and at the rest if that is due. */
  async look(): Promise<void> {
    const { folder, chain: supervised, crashes, group } = this.#options;
    const { settings } = folder;
    const { signal } = this.#ending;
    const chain = supervised.current;
    await this.isCaughtUp();
    this.#run.engines ??= chain && (await readVersions(settings, chain.rpc).catch(() => undefined));
    this.#connected = (await readConnected(settings, this.#others())).map(({ account }) => account);
    this.#disk = await readDisk(folder.path);
    for (const [name, count] of Object.entries({ chain: supervised.crashes, ...crashes() })) {
      if (this.#crashed.get(name)?.crashes !== count) this.#crashed.set(name, { crashes: count, at: steady() });
    }
    const isBehind = alertsOf(this.readings()).some(({ kind }) => kind === "behind");
    if (isBehind || steady() - this.#far.at >= SECONDS.far) {
      const others = await readOthers(this.#others(), () => this.#newest().number, signal);
      this.#far = { others, storage: await readStorage(settings, signal), at: steady() };
      const objects = group()?.underCopied ?? 0;
      this.#short = { objects, since: this.#short.objects === 0 ? steady() : this.#short.since };
    }
    if (!this.#isSettling() || supervised.problem !== undefined) this.#log();
  }

  async stop(): Promise<void> {
    this.#ending.abort();
    await this.#watching;
  }

  async #watch(): Promise<void> {
    const { signal } = this.#ending;
    while (!signal.aborted) {
      await this.look().catch((error: unknown) => this.#options.logger.debug("a health check failed", { error }));
      const seconds = this.#isSettling() ? SECONDS.often : SECONDS.near;
      await sleep(seconds * 1000, undefined, { signal }).catch(() => undefined);
    }
  }

  #isSettling(): boolean {
    return steady() - this.#run.since < SECONDS.settling;
  }

  #others() {
    return this.#options.roster.seats.filter(({ account }) => account !== this.#account);
  }

  #newest(): Pick<Head, "number" | "time"> {
    const head = this.#options.chain.current?.head() ?? this.#head;
    if (head.number > this.#head.number) this.#blockAt = steady();
    this.#head = head;
    return head;
  }

  #log(): void {
    const { logger } = this.#options;
    const [before, alerts] = [this.#logged, alertsOf(this.readings())];
    const kindsOf = (some: readonly Alert[]) => new Set(some.map(({ kind }) => kind));
    for (const { kind, text } of alerts) if (!kindsOf(before).has(kind)) logger.warn(`alert "${kind}": ${text}`);
    for (const kind of kindsOf(before)) if (!kindsOf(alerts).has(kind)) logger.info(`alert "${kind}" is over`);
    this.#logged = alerts;
  }
}
