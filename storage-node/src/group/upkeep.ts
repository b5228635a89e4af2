import { setTimeout as sleep, setImmediate as yieldTurn } from "node:timers/promises";
import { backoffDelay } from "@conun/sdk/internal";
import type { GroupMember, StorageLogger } from "@conun/sdk/internal/storage";
import type { Funding } from "../funding/funding.ts";
import { Repair, type RepairParts } from "./repair.ts";
import type { Scrub } from "./scrub.ts";
import { spread } from "./spread.ts";

export interface UpkeepParts extends RepairParts {
  readonly scrub: Scrub;
  readonly funding: Funding | undefined;
  readonly logger: StorageLogger;
  /** Milliseconds between two rounds of repair while nothing happens. */
  readonly compareMs: number;
}

/** Milliseconds between two looks at what is new, and after a failure. */
const TICK_MS = 200;
const FAILED_MS = 5_000;
/** Milliseconds between two looks at the chain. */
const FUNDING_MS = 5_000;
/** Pages of new entries that are offered at once: one slow member holds up no more than one. */
const PAGES_AT_ONCE = 4;
/** Milliseconds after which entries are offered again of whose offer nothing was noted. */
const LEASE_MS = 20_000;
/** A member that is away is asked again after one second, and then ever more seldom, up to this. */
const LONGEST_PAUSE_MS = 30_000;

/** What a member does by itself: it spreads what is new, repairs, looks for who is away, and reads its disk. */
export class Upkeep {
  /** Unix time in seconds. */
  lastRepair: number | null = null;
  readonly #parts: UpkeepParts;
  readonly #repair: Repair;
  /** What runs, by name. */
  readonly #running = new Map<string, Promise<void>>();
  /** When something is to be done next, by name, in steady milliseconds. */
  readonly #next = new Map<string, number>();
  readonly #probeCounts = new Map<string, number>();
  /** The state of the roster at the last whole repair. */
  #repaired: string | undefined;

  constructor(parts: UpkeepParts) {
    this.#parts = parts;
    this.#repair = new Repair(parts);
    this.#run("ticks", async () => {
      for (; ; await sleep(TICK_MS, undefined, { signal: parts.signal, ref: false })) this.#tick();
    });
  }

  /** Resolves when all has ended; the signal has to have fired. */
  async stopped(): Promise<void> {
    await Promise.all(this.#running.values());
  }

  /** Asks a member that is away without waiting for its turn. */
  expect({ account }: GroupMember): void {
    this.#next.delete(account);
  }

  #tick(): void {
    const { compareMs, funding, inventory, logger, roster, scrub, signal } = this.#parts;
    this.#run("reading the list of validators", async () => roster.refresh());
    this.#run("taking stock", async () => {
      while (inventory.catchUp()) await yieldTurn(undefined, { signal });
    });
    for (let lane = 0; lane < PAGES_AT_ONCE; lane++) this.#run(`spreading ${lane}`, () => this.#spread());
    for (const member of roster.others) {
      if (roster.standing(member) === "here") this.#probeCounts.delete(member.account);
      else this.#run(member.account, () => this.#probe(member));
    }
    if (this.#repaired !== undefined && this.#repaired !== roster.state) {
      this.#repaired = undefined;
      this.#next.delete("repair");
    }
    this.#run("repair", async () => {
      this.#repaired = await this.#repair.round();
      if (this.#repaired === undefined) return 0;
      this.lastRepair = Math.floor(this.#parts.now() / 1000);
      return compareMs;
    });
    if (funding !== undefined) this.#run("following the chain", () => funding.round().then(() => FUNDING_MS));
    this.#run("reading the disk", async () => {
      const blocks = await scrub.step(signal);
      if (blocks > 0) logger.warn("the disk has lost blocks: the other validators bring them back", { blocks });
      return compareMs;
    });
  }

  async #spread(): Promise<void> {
    const { inventory } = this.#parts;
    for (let due = inventory.takeDue(LEASE_MS); due.length > 0; due = inventory.takeDue(LEASE_MS)) {
      await spread(this.#parts, due, "due");
      await yieldTurn(undefined, { signal: this.#parts.signal });
    }
  }

  async #probe(member: GroupMember): Promise<number> {
    const { calls, signal } = this.#parts;
    if ((await calls.compare(member, [], signal)) !== undefined) return 0;
    const probes = this.#probeCounts.get(member.account) ?? 0;
    this.#probeCounts.set(member.account, probes + 1);
    return backoffDelay(probes, 1_000, LONGEST_PAUSE_MS);
  }

  /** Begins some work, unless it runs or its time has not come. @param work May give the milliseconds until its next time. */
  #run(name: string, work: () => Promise<unknown>): void {
    const { logger, signal } = this.#parts;
    if (this.#running.has(name) || performance.now() < (this.#next.get(name) ?? 0)) return;
    const running = work()
      .catch((error: unknown) => {
        if (!signal.aborted) logger.warn(`${name} failed`, { error });
        return FAILED_MS;
      })
      .then((pause) => {
        this.#next.set(name, performance.now() + Number(pause ?? 0));
        this.#running.delete(name);
      });
    this.#running.set(name, running);
  }
}
