import { topicsOf } from "../../client/events/decode.ts";
import { EventReader } from "../../client/events/reader.ts";
import { contractEvents } from "../../client/events/source.ts";
import type { BlockHead } from "../../client/head.ts";
import type { Game } from "../../protocol/dispute.ts";
import type { DisputeEvent } from "../../protocol/events.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { gameOf, resolverAt } from "../events.ts";
import type { PlayerContext } from "./player-types.ts";

/** A game that was begun. */
export interface ListedGame {
  readonly id: Hex;
  readonly game: Game;
  /** Block of the challenge. */
  readonly block: number;
  /** Block in which it ended, if it has. */
  readonly overAt: number | undefined;
}

/** Events that change who plays, or where a game stands. */
const MOVES = ["PositionChallenged", "PositionOpened", "SegmentDivided", "PartPicked", "GameOver"] as const;

/** Games of which something is new; `all`: blocks were undone, or somebody else defends. */
export type BookNews = ReadonlySet<Hex> | "all";

/** All games of a resolver, as its events tell them. */
export class GameBook {
  readonly #reader: EventReader<DisputeEvent>;
  readonly #games = new Map<Hex, ListedGame>();
  /** What was read, and not handed out yet: a reading may fail half way. */
  #news: Set<Hex> | "all" = new Set();

  /** @param fromBlock The first block in which a game may have begun. */
  constructor({ client, resolver }: PlayerContext, fromBlock: number) {
    const source = contractEvents(client, resolverAt(resolver), [topicsOf("disputeGame", [...MOVES, "DefenderSet"])]);
    this.#reader = new EventReader(client, source, { fromBlock });
  }

  get games(): readonly ListedGame[] {
    return [...this.#games.values()];
  }

  /** Whether a block is so old that it is never undone. */
  isDeep(block: number): boolean {
    return block < this.#reader.unsureFrom;
  }

  /** Whether a game ended so long ago that nothing about it can change. */
  isDone({ overAt }: ListedGame): boolean {
    return overAt !== undefined && this.isDeep(overAt);
  }

  /** The first block of which anything is still needed: games that run began there or later. */
  get resumeBlock(): number {
    let first = this.#reader.unsureFrom;
    for (const game of this.#games.values()) if (!this.isDone(game)) first = Math.min(first, game.block);
    return first;
  }

  /** Reads on, up to a block, and says what is new since the last time. */
  async read(head: BlockHead, signal?: AbortSignal): Promise<BookNews> {
    for await (const { events, rewoundTo } of this.#reader.read(signal, { head })) {
      if (rewoundTo !== undefined) this.#undo(rewoundTo);
      for (const event of events) this.#add(event);
    }
    const news = this.#news;
    this.#news = new Set();
    return news;
  }

  #add(event: DisputeEvent): void {
    if (event.name === "DefenderSet") this.#news = "all";
    else if ("id" in event && this.#news !== "all") this.#news.add(event.id);
    const { blockNumber: block } = event.log;
    if (event.name === "PositionChallenged") {
      this.#games.set(event.id, { id: event.id, game: gameOf(event), block, overAt: undefined });
    } else if (event.name === "GameOver") {
      const known = this.#games.get(event.id);
      if (known !== undefined) this.#games.set(event.id, { ...known, overAt: block });
    }
  }

  #undo(block: number): void {
    this.#news = "all";
    for (const game of [...this.#games.values()]) {
      if (game.block > block) this.#games.delete(game.id);
      else if (game.overAt !== undefined && game.overAt > block) {
        this.#games.set(game.id, { ...game, overAt: undefined });
      }
    }
  }
}
