import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { hostname } from "node:os";
import { dirname } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { Component } from "../../component.ts";
import { workerError } from "../../errors.ts";
import { writePlace } from "../../fleet/join-code.ts";
import { openDatabase, readDatabase } from "../database.ts";
import { Journal } from "../journal.ts";
import type { Keeper, KeeperOptions } from "../keeper.ts";
import { rebuild, replace } from "./image.ts";
import { type Membership, readMembership, writeMembership } from "./membership.ts";
import { openPostgres, type Postgres, sayWhy } from "./postgres.ts";
import { type HubSelf, Shelf } from "./shelf.ts";
import { Tenure } from "./tenure.ts";

const LEAST_PATIENCE_MS = 2_000;
const LOOK_MS = 1_000;

/** Keeps the database of one of several hubs in PostgreSQL. One of them is active; the others wait for its end. */
export class SharedKeeper extends Component<KeeperOptions & { readonly postgres: string }> implements Keeper {
  readonly #postgres: Postgres;
  readonly #shelf: Shelf;
  readonly #lost = new AbortController();
  #opening: Promise<DatabaseSync> | undefined;
  #tenure: Tenure | undefined;
  #database: DatabaseSync | undefined;
  #meeting: NodeJS.Timeout | undefined;
  neighbours: readonly string[] = [];
  readonly isNew = !existsSync(this.parts.path);

  constructor(parts: KeeperOptions & { readonly postgres: string }) {
    super(parts);
    const { takeover_seconds: seconds } = parts.config.store;
    this.#postgres = openPostgres(parts.postgres, Math.max(LEAST_PATIENCE_MS, seconds * 500));
    this.#shelf = new Shelf(this.#postgres.ask, parts.operator, seconds);
  }

  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  open(signal: AbortSignal): Promise<DatabaseSync> {
    this.#opening = this.#open(signal);
    return this.#opening;
  }

  async #open(signal: AbortSignal): Promise<DatabaseSync> {
    const { config, log, path } = this.parts;
    const folder = dirname(path);
    const membership = await readMembership(folder);
    const self: HubSelf = { id: membership.hub, name: hostname(), address: addressOf(config.fleet) };
    await this.#postgres.prepare(signal, (why) => log.warn({ why }, "PostgreSQL does not answer; trying again"));
    this.#meeting = setInterval(() => void this.#meet(self), config.store.takeover_seconds * 500);
    await this.#meet(self);
    const epoch = await this.#turn(self, membership, signal);
    const tenure = new Tenure(this.#shelf, epoch, config.store.takeover_seconds);
    this.#tenure = tenure;
    tenure.lost.addEventListener("abort", () => this.#lost.abort(tenure.lost.reason), { once: true });
    const { journal, next } = await this.#catchUp(membership);
    this.#database = await openDatabase(path);
    await tenure.keep(this.#database, journal, next);
    await writeMembership(folder, { hub: self.id, journal });
    log.info({ hub: self.name, epoch: `${epoch}` }, "this coordinator is the active one");
    return this.#database;
  }

  async confirmed(): Promise<void> {
    await this.#tenure?.confirmed();
  }

  async close(): Promise<void> {
    await this.#opening?.catch(() => undefined);
    clearInterval(this.#meeting);
    await this.#tenure?.end();
    this.#database?.close();
    await this.#postgres.close();
  }

  /** Waits until no other hub is active. */
  async #turn(self: HubSelf, membership: Membership, signal: AbortSignal): Promise<bigint> {
    const { log, path } = this.parts;
    let known: bigint | undefined;
    for (let isSilent = false; ; await sleep(LOOK_MS, undefined, { signal })) {
      signal.throwIfAborted();
      const taken = await this.#shelf.take(self).catch((error: unknown) => {
        if (!isSilent) log.warn({ why: sayWhy(error) }, "PostgreSQL does not answer; trying again");
        return undefined;
      });
      if (typeof taken === "bigint") return taken;
      isSilent = taken === undefined;
      if (taken === undefined || taken.epoch === known) continue;
      known = taken.epoch;
      const standsBy = { active: taken.name, pid: process.pid, since: Date.now() };
      await writeMembership(dirname(path), { ...membership, standsBy });
      log.info(
        { active: taken.name },
        "another coordinator is active; this one is on standby and takes over when it stops",
      );
    }
  }

  /** Brings this hub's own file to what is stored. Returns the journal's name, and the number of its next piece. */
  async #catchUp(membership: Membership): Promise<{ readonly journal: string; readonly next: bigint }> {
    const { log, path } = this.parts;
    const stored = await this.#shelf.stored();
    if (stored === undefined) {
      if (membership.journal !== undefined)
        log.warn({ path }, "PostgreSQL holds no journal: it begins with this coordinator's");
      return { journal: randomUUID(), next: await this.#after(0n) };
    }
    const whole: Uint8Array[] = [];
    const changes: Uint8Array[] = [];
    let next = stored.base;
    for await (const { number, snapshot, data } of this.#shelf.pieces(stored.base)) {
      if (snapshot === undefined) changes.push(data);
      else if (snapshot === stored.base) whole.push(data);
      next = number + 1n;
    }
    const database = await rebuild(Buffer.concat(whole), changes);
    try {
      if (membership.journal !== stored.journal) refuseStranger(path, database);
      await replace(path, database);
    } finally {
      database.close();
    }
    return { journal: stored.journal, next };
  }

  /** The number after the last piece that a hub left which never came to store a whole journal. */
  async #after(from: bigint): Promise<bigint> {
    let next = from;
    for await (const { number } of this.#shelf.pieces(from)) next = number + 1n;
    return next;
  }

  async #meet(self: HubSelf): Promise<void> {
    this.neighbours = await this.#shelf.meet(self).catch(() => this.neighbours);
  }
}

/** A hub that worked alone may have promised what the others do not know. */
function refuseStranger(path: string, shared: DatabaseSync): void {
  const own = readDatabase(path);
  if (own === undefined) return;
  try {
    const known = new Journal(shared);
    const unknown = new Journal(own).all().filter(({ assignment }) => known.find(assignment) === undefined);
    if (unknown.length === 0) return;
    const message = `The journal ${path} holds ${unknown.length} commitments that the one in PostgreSQL does not know.`;
    throw workerError("JOURNAL_NOT_SHARED", message);
  } finally {
    own.close();
  }
}

function addressOf({ enabled, host, port }: KeeperOptions["config"]["fleet"]): string | undefined {
  return enabled && port !== 0 ? writePlace({ host, port }) : undefined;
}
