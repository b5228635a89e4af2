import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { writeAtomic } from "@conun/sdk/internal/node";
import { HEARTBEAT_SECONDS, type HeartbeatReport } from "@conun/sdk/internal/pools";
import type { StorageLogger } from "@conun/sdk/internal/storage";
import { LRUCache } from "lru-cache";
import * as z from "zod/mini";

/** A nonce is handed out for one period, and accepted during the next one too. */
const PERIOD_MS = 30_000;
/** Operators and reports that are remembered, and heartbeats that are verified in one period. */
export const HEARTBEAT_LIMITS = { operators: 4_096, reports: 1_024, perPeriod: 3_072 } as const;
/** The most that a pause between any two heartbeats counts against a worker: a longer one may be an outage. */
const LONGEST_PAUSE_MS = 1.5 * HEARTBEAT_SECONDS * 1000;

const savedSchema = z.array(z.tuple([z.string(), z.number()]));

interface HeartbeatBookOptions {
  readonly dataDir: string | null;
  readonly logger: StorageLogger;
  /** Unix milliseconds. */
  readonly now: () => number;
}

/** The last heartbeat of each operator. Silence counts against a worker only while others get through. */
export class HeartbeatBook {
  readonly #options: HeartbeatBookOptions;
  readonly #file: string | undefined;
  /** By operator in lower case: the time and `#reachableMs` of its last heartbeat. */
  readonly #last = new LRUCache<string, { readonly at: number; readonly reachableMs: number }>({
    max: HEARTBEAT_LIMITS.operators,
  });
  /** What each operator last said of itself. These are not saved. */
  readonly #reports = new LRUCache<string, { readonly text: string; readonly at: number }>({
    max: HEARTBEAT_LIMITS.reports,
  });
  /** A clock that runs only while heartbeats arrive. */
  #reachableMs = 0;
  /** Its value when a heartbeat was last refused for the rate limit. */
  #overloadedMs = 0;
  #heardAt: number | undefined;
  #period = { number: Number.NaN, nonce: "", admitted: 0, updates: 0, isSaved: false };
  #previousNonce: string | undefined;
  #saving: Promise<unknown> = Promise.resolve();

  constructor(options: HeartbeatBookOptions) {
    this.#options = options;
    this.#file = options.dataDir === null ? undefined : join(options.dataDir, "heartbeats.json");
  }

  /** Reads what an earlier run saved, so that a worker that died before a restart is still missed. */
  async load(): Promise<void> {
    if (this.#file === undefined) return;
    try {
      const saved = savedSchema.parse(JSON.parse(await readFile(this.#file, "utf8")));
      for (const [operator, at] of saved) this.#remember(operator, at);
    } catch (error) {
      const isNew = (error as NodeJS.ErrnoException).code === "ENOENT";
      if (!isNew) this.#options.logger.warn("the saved heartbeats could not be read", { error });
    }
  }

  async save(): Promise<void> {
    const file = this.#file;
    if (file === undefined || this.#heardAt === undefined) return;
    const content = (): string => JSON.stringify([...this.#last].reverse().map(([operator, { at }]) => [operator, at]));
    this.#saving = this.#saving
      .then(() => writeAtomic(file, content()))
      .catch((error: unknown) => this.#options.logger.warn("the heartbeats could not be saved", { error }));
    await this.#saving;
  }

  /** What a worker has to sign now. */
  nonce(): string {
    this.#renewPeriod();
    return this.#period.nonce;
  }

  isFresh(nonce: string): boolean {
    return nonce === this.nonce() || nonce === this.#previousNonce;
  }

  /** Counts a heartbeat against the rate limit. @returns False beyond it; all silence so far is then excused. */
  admit(): boolean {
    this.#renewPeriod();
    if (++this.#period.admitted <= HEARTBEAT_LIMITS.perPeriod) return true;
    this.#overloadedMs = this.#reachableMs;
    return false;
  }

  /** Updates have a limit of their own, so that busy workers cannot crowd out the regular heartbeats. */
  admitUpdate(): boolean {
    this.#renewPeriod();
    return ++this.#period.updates <= HEARTBEAT_LIMITS.perPeriod;
  }

  attach(operator: string, text: string): void {
    this.#reports.set(operator, { text, at: this.#options.now() });
  }

  attachedBy(operator: string): HeartbeatReport["report"] {
    const report = this.#reports.peek(operator);
    return report && { text: report.text, age: Math.max(0, this.#options.now() - report.at) / 1000 };
  }

  record(operator: string): void {
    const now = this.#options.now();
    const pause = Math.max(0, now - (this.#heardAt ?? now));
    this.#reachableMs += Math.min(pause, LONGEST_PAUSE_MS);
    this.#heardAt = now;
    this.#remember(operator, now);
    if (!this.#period.isSaved) void this.save();
    this.#period.isSaved = true;
  }

  reportOf(operator: string): HeartbeatReport | undefined {
    const last = this.#last.peek(operator);
    if (last === undefined) return undefined;
    const missedMs = this.#reachableMs - Math.max(last.reachableMs, this.#overloadedMs);
    // The machine's clock may have been set back.
    const ageMs = Math.max(missedMs, this.#options.now() - last.at);
    return { age: Math.floor(ageMs / 1000), missed: Math.floor(missedMs / 1000) };
  }

  #remember(operator: string, at: number): void {
    this.#last.set(operator, { at, reachableMs: this.#reachableMs });
  }

  #renewPeriod(): void {
    const number = Math.floor(this.#options.now() / PERIOD_MS);
    if (number === this.#period.number) return;
    this.#previousNonce = number === this.#period.number + 1 ? this.#period.nonce : undefined;
    this.#period = { number, nonce: randomBytes(16).toString("hex"), admitted: 0, updates: 0, isSaved: false };
  }
}
