import type { DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { workerError } from "../../errors.ts";
import { Recorder } from "./image.ts";
import { sayWhy } from "./postgres.ts";
import type { Piece, Shelf } from "./shelf.ts";

/** The share of the time after which others take over that goes by between two signs of life. */
const BEATS = 5;
const RETRY_MS = 250;
const PIECE_BYTES = 2 ** 20;
/** The journal is begun anew when its changes have so many times the bytes of the whole; and never below some. */
const SLACK = { times: 4, bytes: 2 ** 22 } as const;

/** What is kept of the database from now on. */
interface Kept {
  readonly recorder: Recorder;
  readonly journal: string;
  next: bigint;
  /** Bytes of the last snapshot, and of the changes since then. */
  whole: number;
  changes: number;
}

/**
 * The time for which this hub is the active one: it shows that it is there, and stores what changes. It ends when another
 * one took over, or may have.
 */
export class Tenure {
  readonly #shelf: Shelf;
  readonly #epoch: bigint;
  readonly #seconds: number;
  readonly #lost = new AbortController();
  readonly #beat: NodeJS.Timeout;
  #kept: Kept | undefined;
  #heardAt = performance.now();
  /** The newest turn of writing, and one that has not begun: it takes along all that is there when it does. */
  #last: Promise<void> = Promise.resolve();
  #next: Promise<void> | undefined;

  constructor(shelf: Shelf, epoch: bigint, seconds: number) {
    this.#shelf = shelf;
    this.#epoch = epoch;
    this.#seconds = seconds;
    this.#beat = setInterval(() => void this.confirmed().catch(() => {}), (seconds * 1000) / BEATS);
  }

  /** Aborts with the reason when the hub has to be silent. */
  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  /** Stores a database as a whole, then all that changes in it. @param next Number of its first piece. */
  async keep(database: DatabaseSync, journal: string, next: bigint): Promise<void> {
    this.#kept = { recorder: new Recorder(database), journal, next, whole: 0, changes: Number.POSITIVE_INFINITY };
    await this.confirmed();
  }

  /** Resolves when a successor would know all that was written until now. Throws why that will never be. */
  confirmed(): Promise<void> {
    if (this.#next !== undefined) return this.#next;
    const turn = this.#last
      .catch(() => {})
      .then(() => {
        this.#next = undefined;
        return this.#write();
      });
    this.#next = turn;
    this.#last = turn;
    return turn;
  }

  /** Stores the rest, and lets another hub take over at once. */
  async end(): Promise<void> {
    clearInterval(this.#beat);
    if (!this.#lost.signal.aborted) await this.confirmed().catch(() => {});
    this.#kept?.recorder.close();
    this.#kept = undefined;
    if (!this.#lost.signal.aborted) await this.#shelf.release(this.#epoch).catch(() => {});
  }

  async #write(): Promise<void> {
    const kept = this.#kept;
    if (kept !== undefined && kept.changes > Math.max(SLACK.bytes, SLACK.times * kept.whole)) return this.#begin(kept);
    const data = kept?.recorder.changes();
    if (kept === undefined || data === undefined) return this.#insist(() => this.#shelf.write(this.#epoch));
    kept.changes += data.length;
    await this.#store({ number: kept.next++, snapshot: undefined, data });
  }

  async #begin(kept: Kept): Promise<void> {
    const base = kept.next;
    const whole = await kept.recorder.whole();
    for (let at = 0; at < whole.length; at += PIECE_BYTES) {
      await this.#store({ number: kept.next++, snapshot: base, data: whole.subarray(at, at + PIECE_BYTES) });
    }
    await this.#insist(() => this.#shelf.begin(this.#epoch, base, kept.journal));
    kept.whole = whole.length;
    kept.changes = 0;
  }

  #store(piece: Piece): Promise<void> {
    return this.#insist(() => this.#shelf.write(this.#epoch, piece));
  }

  /** Tries until it is done; all of it may be done twice. */
  async #insist(attempt: () => Promise<boolean>): Promise<void> {
    for (;;) {
      this.#lost.signal.throwIfAborted();
      const askedAt = performance.now();
      try {
        if (!(await attempt())) return this.#lose("another coordinator took over");
        this.#heardAt = askedAt;
        return;
      } catch (error) {
        this.#lost.signal.throwIfAborted();
        const silentMs = performance.now() - this.#heardAt;
        if (silentMs > this.#seconds * 1000) {
          this.#lose(`PostgreSQL has confirmed nothing for ${Math.round(silentMs / 1000)} s (${sayWhy(error)})`);
        }
        await sleep(RETRY_MS);
      }
    }
  }

  #lose(why: string): never {
    clearInterval(this.#beat);
    this.#lost.abort(workerError("HUB_REPLACED", `This coordinator sends nothing more: ${why}.`));
    throw this.#lost.signal.reason;
  }
}
