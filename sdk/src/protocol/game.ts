import { type Ending, type GameState, ROUND_PARTS } from "./dispute.ts";
import type { DisputeEvent } from "./events.ts";
import type { Address } from "./primitives.ts";

/** How far a game is, as its events tell it. */
export interface GameStanding {
  readonly state: GameState;
  /** Rounds that are done. */
  readonly round: number;
  /** Undefined while it is not over. */
  readonly ending: Ending | undefined;
  readonly winner: Address | undefined;
  /** What the winner got, in wei of the chain's own coin. */
  readonly amount: bigint;
}

/** A game in which nobody has answered yet. */
export const CHALLENGED: GameStanding = {
  state: "challenged",
  round: 0,
  ending: undefined,
  winner: undefined,
  amount: 0n,
};

/** The events that change it. */
export const MOVES = ["PositionOpened", "SegmentDivided", "PartPicked", "GameOver"] as const;

/** A game after one more of its moves. Pure. */
export function reduceGame<G extends GameStanding>(game: G, event: DisputeEvent<(typeof MOVES)[number]>): G {
  switch (event.name) {
    case "PositionOpened":
      return { ...game, state: "dividing" };
    case "SegmentDivided":
      return { ...game, state: "picking" };
    case "PartPicked":
      return { ...game, state: game.round + 1 === ROUND_PARTS.length ? "proving" : "dividing", round: game.round + 1 };
    case "GameOver":
      return { ...game, state: "over", ending: event.ending, winner: event.winner, amount: event.amount };
  }
}
