import type { DatabaseSync } from "node:sqlite";
import type { AssignmentRef, Hex } from "@conun/sdk";
import { relaxed } from "./database.ts";
import { type Fields, Table } from "./table.ts";

/** A game that the worker is a side of, as its books have it. Coins in wei, the reward in wei of CON. */
export interface BookedGame {
  readonly id: Hex;
  readonly side: "defender" | "challenger";
  readonly job: Hex;
  readonly batch: bigint;
  readonly slot: number;
  readonly turn: number;
  readonly position: bigint;
  readonly state: string;
  /** What we put in. */
  readonly bond: bigint;
  readonly ending: string | undefined;
  readonly won: boolean | undefined;
  /** Coins that it left us, our own bond included. */
  readonly amount: bigint;
  /** CON of the slash that are ours once its quarantine is over. */
  readonly reward: bigint;
}

/** What disputes cost and brought. Coins in wei, rewards in wei of CON. */
export interface Balance {
  readonly running: number;
  readonly won: number;
  readonly lost: number;
  /** Games without a winner: their resolver was disabled. */
  readonly cancelled: number;
  /** Coins in games that run. */
  readonly bonds: bigint;
  /** What games left beyond our own bonds. */
  readonly coinsWon: bigint;
  /** What of our bonds did not come back: of lost games all, of won ones what paid the defence. */
  readonly coinsLost: bigint;
  readonly rewards: bigint;
}

const FIELDS: Fields<BookedGame> = {
  plain: ["id", "side", "job", "slot", "turn", "state", "ending"],
  bigints: ["batch", "position", "bond", "amount", "reward"],
  flags: ["won"],
};
/** What of a game changes; an end is final. */
const UPDATE = `ON CONFLICT (id) DO UPDATE SET state = excluded.state, bond = excluded.bond, ending = excluded.ending,
  won = excluded.won, amount = excluded.amount, reward = excluded.reward, updated_at = excluded.updated_at
  WHERE game.ending IS NULL OR excluded.ending IS NOT NULL`;

/** The note with the totals of the rows that {@link Ledger.compact} has removed. */
const COMPACTED = "ledger-totals";
const NO_GAMES: Balance = {
  running: 0,
  won: 0,
  lost: 0,
  cancelled: 0,
  bonds: 0n,
  coinsWon: 0n,
  coinsLost: 0n,
  rewards: 0n,
};

type Totals = Readonly<Record<BookedGame["side"], Balance>> & { readonly gas: bigint };

/** Books of disputes: what was played, won, lost and spent. */
export class Ledger {
  readonly #database: DatabaseSync;
  readonly #games: Table<BookedGame>;

  constructor(database: DatabaseSync) {
    this.#database = database;
    this.#games = new Table(database, "game", FIELDS);
  }

  /** Books a game as it stands; its bond only grows, and an end is final. */
  put(game: BookedGame, now = Math.floor(Date.now() / 1000)): void {
    const { bond = 0n } = this.find(game.id) ?? {};
    const booked = game.bond > bond ? game : { ...game, bond };
    relaxed(this.#database, () => this.#games.insert(booked, UPDATE, { created_at: now, updated_at: now }));
  }

  find(id: Hex): BookedGame | undefined {
    return this.#games.select("WHERE id = ?", id)[0];
  }

  /** Books what a pledge against a result has brought, with the game about it that has brought most, if there was any. */
  pledged({ jobId, batch, slot, turn }: AssignmentRef, reward: bigint): void {
    const [game] = this.#games
      .select("WHERE side = 'challenger' AND job = ? AND slot = ? AND turn = ?", jobId, slot, turn)
      .filter((one) => one.batch === batch)
      .sort((a, b) => Number(b.reward - a.reward));
    if (game !== undefined) this.put({ ...game, reward });
  }

  /** Games that are not over, as far as is known. */
  running(): readonly BookedGame[] {
    return this.#games.select("WHERE ending IS NULL ORDER BY rowid DESC");
  }

  spent(tx: Hex, kind: string, wei: bigint, now = Math.floor(Date.now() / 1000)): void {
    const statement = this.#database.prepare(
      "INSERT OR IGNORE INTO cost (tx, kind, wei, created_at) VALUES (?, ?, ?, ?)",
    );
    relaxed(this.#database, () => statement.run(tx, kind, String(wei), now));
  }

  /** Gas of all moves, in wei. */
  gas(): bigint {
    return this.#compacted().gas + this.#gasBefore(Number.MAX_SAFE_INTEGER);
  }

  /** What the games of one side came to. */
  balance(side: BookedGame["side"]): Balance {
    return withGames(this.#compacted()[side], this.#games.select("WHERE side = ?", side));
  }

  /** Replaces games that ended, and gas that was spent, before a time (Unix seconds) with their totals. */
  compact(before: number): void {
    const old = "WHERE ending IS NOT NULL AND updated_at < ?";
    const games = this.#games.select(old, before);
    const gas = this.#gasBefore(before);
    if (games.length === 0 && gas === 0n) return;
    const earlier = this.#compacted();
    const of = (side: BookedGame["side"]) =>
      withGames(
        earlier[side],
        games.filter((game) => game.side === side),
      );
    const totals: Totals = { defender: of("defender"), challenger: of("challenger"), gas: earlier.gas + gas };
    const text = JSON.stringify(totals, (_, value: unknown) => (typeof value === "bigint" ? String(value) : value));
    this.#database.exec("BEGIN IMMEDIATE");
    try {
      this.#database
        .prepare("REPLACE INTO note (key, value, updated_at) VALUES (?, ?, ?)")
        .run(COMPACTED, text, Date.now());
      this.#database.prepare(`DELETE FROM game ${old}`).run(before);
      this.#database.prepare("DELETE FROM cost WHERE created_at < ?").run(before);
      this.#database.exec("COMMIT");
    } finally {
      if (this.#database.isTransaction) this.#database.exec("ROLLBACK");
    }
  }

  #gasBefore(time: number): bigint {
    const rows = this.#database.prepare("SELECT wei FROM cost WHERE created_at < ?").all(time);
    return rows.reduce((sum, { wei }) => sum + BigInt(wei as string), 0n);
  }

  #compacted(): Totals {
    const row = this.#database.prepare("SELECT value FROM note WHERE key = ?").get(COMPACTED);
    if (row === undefined) return { defender: NO_GAMES, challenger: NO_GAMES, gas: 0n };
    return JSON.parse(row.value as string, (_, value: unknown) =>
      typeof value === "string" ? BigInt(value) : value,
    ) as Totals;
  }
}

function withGames(earlier: Balance, games: readonly BookedGame[]): Balance {
  const sum = { ...earlier };
  for (const { ending, won, bond, amount, reward } of games) {
    if (ending === undefined) {
      sum.running++;
      sum.bonds += bond;
      continue;
    }
    if (ending === "cancelled") sum.cancelled++;
    else if (won) sum.won++;
    else sum.lost++;
    sum.rewards += reward;
    if (amount > bond) sum.coinsWon += amount - bond;
    else sum.coinsLost += bond - amount;
  }
  return sum;
}
