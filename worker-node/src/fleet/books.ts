import type { DatabaseSync } from "node:sqlite";
import type { Hex } from "@conun/sdk";
import { relaxed } from "../store/database.ts";
import { type Fields, Table } from "../store/table.ts";

/** What a fleet node or a phone did of a batch. */
export interface SeatShare {
  readonly job: Hex;
  readonly batch: bigint;
  readonly seat: string;
  readonly steps: bigint;
  /** Whether some of it rests on the seat's word alone. */
  readonly unchecked: boolean;
  /** Steps of the answers that were checked. */
  readonly checked: bigint;
  /** Wei that it will bring. */
  readonly pay: bigint;
}

/** A fleet node or a phone that has joined. Times in Unix milliseconds. */
export interface SeatRecord {
  readonly seat: string;
  readonly name: string;
  readonly groupName: string;
  readonly isPhone: boolean;
  readonly joinedAt: number;
  /** A phone's accepted answers, and the wei that were paid for them. Those of nodes are kept by day. */
  readonly tasks: number;
  readonly earned: bigint;
  /** When it was connected last. */
  readonly seenAt: number;
  /** Answers that another machine had as well, and the wei that they bring. */
  readonly agreed: number;
  readonly credit: bigint;
  /** When it was found wrong, and about what. */
  readonly outAt: number | undefined;
  readonly outFor: string | undefined;
}

/** What a seat did on a day, and what it was paid for on that day. */
export interface SeatDay {
  readonly seat: string;
  readonly name: string;
  /** `2026-12-22`, in UTC. */
  readonly day: string;
  readonly tasks: number;
  /** Seconds of a core. */
  readonly seconds: number;
  /** Wei of CON. */
  readonly earned: bigint;
}

const SHARE: Fields<SeatShare> = {
  plain: ["job", "seat"],
  bigints: ["batch", "steps", "checked", "pay"],
  flags: ["unchecked"],
};
const SEAT: Fields<SeatRecord> = {
  plain: ["seat", "name", "groupName", "joinedAt", "tasks", "seenAt", "agreed", "outAt", "outFor"],
  bigints: ["credit", "earned"],
  flags: ["isPhone"],
};
const UPDATE = `ON CONFLICT (seat) DO UPDATE SET name = excluded.name, group_name = excluded.group_name,
  seen_at = excluded.seen_at, agreed = excluded.agreed, credit = excluded.credit, out_at = excluded.out_at,
  out_for = excluded.out_for, tasks = excluded.tasks, earned = excluded.earned`;
const DAY: Fields<SeatDay> = { plain: ["seat", "name", "day", "tasks", "seconds"], bigints: ["earned"] };
const REPLACE = `ON CONFLICT (seat, day) DO UPDATE SET name = excluded.name, tasks = excluded.tasks,
  seconds = excluded.seconds, earned = excluded.earned`;

/** What fleet nodes and phones did, and their part of what was paid for it. */
export class SeatBooks {
  readonly #database: DatabaseSync;
  readonly #days: Table<SeatDay>;
  readonly #seats: Table<SeatRecord>;
  readonly #shares: Table<SeatShare>;
  /** Unpaid wei by device, until a share changes. */
  #awaited: Map<string, bigint> | undefined;

  constructor(database: DatabaseSync) {
    this.#database = database;
    this.#days = new Table(database, "seat_day", DAY);
    this.#seats = new Table(database, "seat", SEAT);
    this.#shares = new Table(database, "seat_share", SHARE);
  }

  /** None in a journal that was only read since the worker was updated. */
  seats(): readonly SeatRecord[] {
    const table = this.#database.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'seat'").get();
    return table === undefined ? [] : this.#seats.select("ORDER BY rowid");
  }

  put(seat: SeatRecord): void {
    relaxed(this.#database, () => this.#seats.insert(seat, UPDATE));
  }

  /** Forgets seats that were not there since a time, unless they are out. */
  forgetSeats(before: number): void {
    const statement = this.#database.prepare("DELETE FROM seat WHERE seen_at < ? AND out_at IS NULL AND NOT is_phone");
    relaxed(this.#database, () => statement.run(before));
  }

  forgetPhones(): void {
    const sql = `DELETE FROM seat_share WHERE seat IN (SELECT seat FROM seat WHERE is_phone);
      DELETE FROM seat WHERE is_phone`;
    relaxed(this.#database, () => this.#database.exec(sql));
  }

  sharesOf(job: Hex, batch: bigint): readonly SeatShare[] {
    return this.#shares.select("WHERE job = ? AND batch = ?", job, String(batch));
  }

  /** The batches that still have shares. */
  unsettled(): readonly Pick<SeatShare, "job" | "batch">[] {
    return this.#shares.select("GROUP BY job, batch");
  }

  /** Seats on whose word alone some of a batch rests. */
  uncheckedIn(job: Hex, batch: bigint): readonly string[] {
    return this.sharesOf(job, batch).flatMap(({ seat, unchecked }) => (unchecked ? [seat] : []));
  }

  /** Wei that a device can expect for results that are not final yet. */
  awaited(device: string): bigint {
    this.#awaited ??= this.#shares
      .select("")
      .reduce((sums, { seat, pay }) => sums.set(seat, (sums.get(seat) ?? 0n) + pay), new Map<string, bigint>());
    return this.#awaited.get(device) ?? 0n;
  }

  /** Days from one on, the last first. */
  days(from: string): readonly SeatDay[] {
    return this.#days.select("WHERE day >= ? ORDER BY day DESC, name", from);
  }

  /** Adds to what stands for a seat today. */
  add(more: Omit<SeatDay, "day">, day = today()): void {
    const [before] = this.#days.select("WHERE seat = ? AND day = ?", more.seat, day);
    const { tasks = 0, seconds = 0, earned = 0n } = before ?? {};
    const sums = { tasks: tasks + more.tasks, seconds: seconds + more.seconds, earned: earned + more.earned };
    relaxed(this.#database, () => this.#days.insert({ ...more, ...sums, day }, REPLACE));
  }

  /** Notes who computed a batch, in place of what stood there of an earlier time. */
  share(job: Hex, batch: bigint, shares: readonly SeatShare[]): void {
    this.settle(job, batch);
    relaxed(this.#database, () => {
      for (const share of shares) this.#shares.insert(share);
    });
  }

  /** Forgets who computed a batch: it is over. */
  settle(job: Hex, batch: bigint): void {
    this.#awaited = undefined;
    const statement = this.#database.prepare("DELETE FROM seat_share WHERE job = ? AND batch = ?");
    relaxed(this.#database, () => statement.run(job, String(batch)));
  }
}

function today(): string {
  return new Date().toISOString().slice(0, 10);
}
