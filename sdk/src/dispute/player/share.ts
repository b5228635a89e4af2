import type { AssignmentRef, Game } from "../../protocol/dispute.ts";
import type { GameView, Move, Need, Play } from "../game/play.ts";
import { clockEnd, keyOf } from "../game/words.ts";

/** Looks at the chain after which others count as gone. */
const GONE_LOOKS = 100;
/** Others have no more than this part of a clock for themselves. */
const OTHERS_PART = 4;

/** What a player does now. `isShared`: something is left to other programs for a while. */
export interface OwnPlay extends Play {
  readonly isShared: boolean;
}

/**
 * The games of an account among the programs that play with its key, which do not know one another. A game is played by who
 * made its last move. What another program does not do for a while, because it ended or is stuck, is taken over.
 */
export class Share {
  /** Positions in whose games this program made the last move. */
  readonly #ours = new Set<string>();
  /** Since when something is seen to be open, in milliseconds of this machine. */
  readonly #since = new Map<string, number>();
  /** Programs that begin to wait at the same moment end at different ones. */
  readonly #lot = Math.random();
  readonly #pollingMs: number;

  /** @param pollingMs Milliseconds between two looks at the chain. */
  constructor(pollingMs: number) {
    this.#pollingMs = pollingMs;
  }

  /** A move of this program is on the chain, or it failed: then another one was faster. */
  moved(move: Move, isMade: boolean): void {
    const place = placeOf(move);
    if (isMade) this.#ours.add(place);
    else this.#ours.delete(place);
  }

  /**
   * What is left to do for this program; the rest waits for others.
   *
   * @param games All that it sees, by id.
   * @param time Unix seconds of the chain.
   */
  ours(play: Play, games: ReadonlyMap<string, { readonly view: GameView }>, time: number): OwnPlay {
    const now = performance.now();
    const asked = new Set<string>();
    const isOver = (key: string, patienceMs: number): boolean => {
      const since = this.#since.get(key) ?? now;
      this.#since.set(key, since);
      asked.add(key);
      return now >= since + patienceMs;
    };
    const isOurs = (game: GameView): boolean => {
      if (this.#ours.has(positionOf(game.game))) return true;
      const { state, round } = game.clock;
      const left = ((clockEnd(game.clock) - time) * 1000) / OTHERS_PART;
      const patience = GONE_LOOKS * this.#pollingMs * (1 + this.#lot);
      // Once a clock is over there is no hurry any more.
      return isOver(`${game.id}/${state}/${round}`, left > 0 ? Math.min(left, patience) : patience);
    };
    const rests = new Map(play.rests);
    const moves = play.moves.filter((move) => {
      if (!("game" in move)) return true;
      const ours = isOurs(move.game);
      if (!ours) rests.set(move.game.id, "wait");
      return ours;
    });
    const needs = play.needs.filter(({ game }: Need) => {
      const view = games.get(game)?.view;
      return view === undefined || isOurs(view);
    });
    for (const key of this.#since.keys()) if (!asked.has(key)) this.#since.delete(key);
    const isShared = moves.length + needs.length < play.moves.length + play.needs.length;
    return { ...play, moves, needs, rests, isShared };
  }
}

const positionOf = (game: Game): string => `${keyOf(game)}/${game.position}`;

function placeOf(move: Move): string {
  if ("game" in move) return positionOf(move.game.game);
  const { finding, deed }: { finding: AssignmentRef; deed: { position: bigint } } = move;
  return `${keyOf(finding)}/${deed.position}`;
}
