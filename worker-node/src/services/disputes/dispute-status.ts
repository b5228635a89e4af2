import type { JobId, PlayedGame } from "@conun/sdk";
import type { Balance } from "../../store/ledger.ts";
import type { DisputeFunds } from "./dispute-budget.ts";

/** Disputes as `status` shows them. Coins and CON as decimal text in wei. */
export interface DisputeStatus {
  readonly defended: SideStatus;
  readonly challenged: SideStatus;
  readonly gasSpent: string;
  /** Data requests for parts of results that were answered since the start. */
  readonly answered: number;
  /** Seconds in which a challenge or a data request has to be answered, at least. */
  readonly answerSeconds: number;
  /** Coins won less coins lost less gas, rewards left out. */
  readonly profit: string;
  readonly running: readonly GameStatus[];
  /** Results that were found wrong and wait for a challenge. */
  readonly waiting: number;
  readonly purse: Readonly<Record<keyof DisputeFunds, string>> | undefined;
}

export type SideStatus = Readonly<Record<keyof Balance, string>>;

export interface GameStatus
  extends Pick<PlayedGame, "id" | "side" | "rest">,
    Pick<PlayedGame["clock"], "state" | "round"> {
  readonly job: JobId;
  readonly batch: string;
  readonly slot: number;
  readonly position: string;
  readonly due: number;
}

/** @param now Unix seconds on chain. */
export function gameStatus({ id, side, game, clock, rest }: PlayedGame, now: number): GameStatus {
  const { jobId: job, batch, slot, position } = game;
  const { state, round, movedAt, challengerLeft, defenderLeft } = clock;
  const isOurTurn = (state === "picking") === (side === "challenger");
  /** When our next move is due; at the earliest, if it is the other's turn. */
  const due = (isOurTurn ? movedAt : now) + (side === "challenger" ? challengerLeft : defenderLeft);
  return { id, side, job, batch: `${batch}`, slot, position: `${position}`, state, round, rest, due };
}

export function texts<T extends object>(values: T): Readonly<Record<keyof T, string>> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value)])) as never;
}
