import type { Ask } from "./postgres.ts";

/** Who is the active hub of an operator. */
export interface Holder {
  readonly name: string;
  readonly epoch: bigint;
}

/** A hub as others see it. */
export interface HubSelf {
  /** Stays the same over restarts. */
  readonly id: string;
  readonly name: string;
  /** Where seats reach it; undefined if it has none. */
  readonly address: string | undefined;
}

/** One row of the journal. */
export interface Piece {
  readonly number: bigint;
  /** Number of the first piece of the snapshot that this is a part of; undefined for a change. */
  readonly snapshot: bigint | undefined;
  readonly data: Uint8Array;
}

const UNTIL = "clock_timestamp() + $3::float8 * interval '1 second'";
/** Whoever takes over while something is written waits for it; whoever writes afterwards finds another epoch. */
const held = (more = "") =>
  `WITH held AS (UPDATE conun_hub SET until = ${UNTIL}${more} WHERE operator = $1 AND epoch = $2::bigint RETURNING operator)`;
/** What is confirmed is on the server's disk, whatever its usual setting. */
const CONFIRMED = "SELECT set_config('synchronous_commit', 'on', true) FROM held";
const PAGE = 16;

/** What hubs of one operator share: who of them is active, and its journal. */
export class Shelf {
  readonly #ask: Ask;
  readonly #operator: string;
  /** Seconds without a sign of life after which another hub takes over. */
  readonly #seconds: number;

  constructor(ask: Ask, operator: string, seconds: number) {
    this.#ask = ask;
    this.#operator = operator.toLowerCase();
    this.#seconds = seconds;
  }

  /** Becomes the active hub if there is none, or it was this one. Returns the epoch, else who is active. */
  async take({ id, name }: HubSelf): Promise<bigint | Holder> {
    const [taken] = await this.#ask<{ epoch: string }>(
      `INSERT INTO conun_hub (operator, epoch, holder, name, until) VALUES ($1, 1, $2, $4, ${UNTIL})
       ON CONFLICT (operator) DO UPDATE
         SET epoch = conun_hub.epoch + 1, holder = excluded.holder, name = excluded.name, until = excluded.until
         WHERE conun_hub.until <= clock_timestamp() OR conun_hub.holder = excluded.holder
       RETURNING epoch`,
      [this.#operator, id, this.#seconds, name],
    );
    if (taken !== undefined) return BigInt(taken.epoch);
    const sql = "SELECT name, epoch FROM conun_hub WHERE operator = $1";
    const [holder] = await this.#ask<{ name: string; epoch: string }>(sql, [this.#operator]);
    return { name: holder?.name ?? "unknown", epoch: BigInt(holder?.epoch ?? 0) };
  }

  /** Stores a piece, or just says that the hub is there. False if another one took over: then nothing was stored. */
  async write(epoch: bigint, piece?: Piece): Promise<boolean> {
    if (piece === undefined) return this.#held(`${held()} ${CONFIRMED}`, epoch);
    const add = `added AS (INSERT INTO conun_journal (operator, number, snapshot, data)
      SELECT operator, $4::bigint, $5::bigint, $6::bytea FROM held ON CONFLICT DO NOTHING)`;
    const { number, snapshot, data } = piece;
    return this.#held(`${held()}, ${add} ${CONFIRMED}`, epoch, number, snapshot ?? null, data);
  }

  /** From now on the journal begins with the snapshot whose first piece has this number; what was before is removed. */
  begin(epoch: bigint, base: bigint, journal: string): Promise<boolean> {
    const remove = `removed AS (DELETE FROM conun_journal USING held
      WHERE conun_journal.operator = held.operator AND number < $4::bigint)`;
    const sql = `${held(", base = $4::bigint, journal = $5")}, ${remove} ${CONFIRMED}`;
    return this.#held(sql, epoch, base, journal);
  }

  /** Lets another hub take over at once. */
  async release(epoch: bigint): Promise<void> {
    const sql = "UPDATE conun_hub SET until = clock_timestamp() WHERE operator = $1 AND epoch = $2::bigint";
    await this.#ask(sql, [this.#operator, epoch]);
  }

  /** Which journal is stored, and where it begins; undefined if there is none yet. */
  async stored(): Promise<{ readonly journal: string; readonly base: bigint } | undefined> {
    const sql = "SELECT journal, base FROM conun_hub WHERE operator = $1 AND base IS NOT NULL";
    const [found] = await this.#ask<{ journal: string; base: string }>(sql, [this.#operator]);
    return found && { journal: found.journal, base: BigInt(found.base) };
  }

  /** Pieces from a number on, in their order; some at a time. */
  async *pieces(from: bigint): AsyncGenerator<Piece> {
    const sql = `SELECT number, snapshot, data FROM conun_journal WHERE operator = $1 AND number >= $2::bigint
      ORDER BY number LIMIT ${PAGE}`;
    for (let next = from; ;) {
      type Row = { number: string; snapshot: string | null; data: Buffer };
      const rows = await this.#ask<Row>(sql, [this.#operator, next]);
      for (const { number, snapshot, data } of rows) {
        next = BigInt(number) + 1n;
        yield { number: BigInt(number), snapshot: snapshot === null ? undefined : BigInt(snapshot), data };
      }
      if (rows.length < PAGE) return;
    }
  }

  /** Says where seats reach a hub. Returns where they reach the others that were there in the last day. */
  async meet({ id, address }: HubSelf): Promise<readonly string[]> {
    if (address !== undefined) {
      const put = `INSERT INTO conun_hub_address VALUES ($1, $2, $3, now())
        ON CONFLICT (operator, hub) DO UPDATE SET address = excluded.address, seen = excluded.seen`;
      await this.#ask(put, [this.#operator, id, address]);
    }
    const sql = `SELECT DISTINCT address FROM conun_hub_address
      WHERE operator = $1 AND hub <> $2 AND address <> $3 AND seen > now() - interval '1 day' ORDER BY address`;
    const rows = await this.#ask<{ address: string }>(sql, [this.#operator, id, address ?? ""]);
    return rows.map((row) => row.address);
  }

  async #held(sql: string, epoch: bigint, ...more: readonly unknown[]): Promise<boolean> {
    return (await this.#ask(sql, [this.#operator, epoch, this.#seconds, ...more])).length > 0;
  }
}
