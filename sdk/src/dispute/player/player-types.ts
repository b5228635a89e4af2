import type { Client } from "../../client/client.ts";
import type { AssignmentRef, Ending, Game, GameClock, Side } from "../../protocol/dispute.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import type { Move, Policy, Rest } from "../game/play.ts";
import type { DisputeSource } from "../source.ts";
import type { Share } from "./share.ts";

/** Who holds an assignment. */
export interface Holder {
  readonly owner: Address;
  readonly operator: Address;
}

/** Whose results are defended; `own`: those that the client's key may move for. */
export type Defends = "own" | "none" | ((assignment: AssignmentRef & Holder) => boolean);

/** How a player plays. */
export interface PlayerOptions {
  /** Where and in whose name; with a signer. */
  readonly client: Client;
  /** Programs, inputs, own results. */
  readonly source: DisputeSource;
  /** The contract whose games are played; the deployment's if left out. */
  readonly resolver?: Address | undefined;
  /** Whose results are defended; those that the client's key may move for if left out. */
  readonly defends?: Defends | undefined;
  /**
   * Whether other programs may play with the same account: their games are left to them, unless they stand still. If it is
   * left out, all games of the account are played at once: nobody else may then.
   */
  readonly shares?: boolean | undefined;
  readonly policy?: Partial<Policy> | undefined;
  /** Wei of the chain's coin for wei of CON; one for one if left out. */
  readonly worthOf?: ((con: bigint) => bigint) | undefined;
  /** Seconds in which a transaction is included, with some to spare; 300, on the local chain and where members make it 3. */
  readonly marginSeconds?: number | undefined;
  /** Wei of the chain's coin that are not put into challenges: they stay for defending. */
  readonly reserve?: bigint | undefined;
  /**
   * Cap in wei for one unit of gas. If left out: for challenges the client's; for moves of games that run, what is at
   * stake divided by the gas of all that are left (rule G6), so that no game is lost by the clock that is worth more.
   */
  readonly maxFeePerGas?: bigint | undefined;
  /** Bytes of snapshots of all traces together; 1 GiB. */
  readonly memoryBytes?: number | undefined;
  /** The first block in which a game may have begun; the deployment's if left out. */
  readonly fromBlock?: number | undefined;
  /** Other ways to the chain, for events that do not fit what the contract stores; the client's RPC addresses one by one. */
  readonly mirrors?: readonly Client[] | undefined;
  /** Resolves when it is time for the next look at the chain; after the client's `pollingMs` if left out. */
  readonly pause?: (() => Promise<void>) | undefined;
  readonly onEvent?: ((event: PlayerEvent) => void) | undefined;
}

/** What the parts of a player share. */
export interface PlayerContext {
  readonly client: Client;
  readonly resolver: Address;
  /** The account that plays. */
  readonly me: Address;
  readonly tell: (event: PlayerEvent) => void;
  /** Called when there is something new to look at. */
  readonly rouse: () => void;
  /** What is left to other programs of the account, if there may be any. */
  readonly share?: Share | undefined;
}

/** A game that the player is a side of. */
export interface PlayedGame {
  readonly id: Hex;
  readonly game: Game;
  readonly side: Side;
  readonly clock: GameClock;
  /** Block of the challenge. */
  readonly block: number;
  /** Why nothing is done in it now. */
  readonly rest?: Rest | undefined;
  /** How it ended; only once that was seen. */
  readonly end?: GameEnd | undefined;
}

export interface GameEnd {
  readonly winner: Address;
  readonly ending: Ending;
  /** Wei that the winner got or was credited. */
  readonly amount: bigint;
  readonly transaction: Hex;
  readonly won: boolean;
}

/** What became of a move. `withdraw`: coins that a game left. */
export interface SentEvent {
  readonly type: "sent" | "confirmed" | "failed";
  readonly move: Move | "withdraw";
  /** Wei that went with it. */
  readonly value: bigint;
  readonly transaction?: Hex;
  readonly gasUsed?: bigint;
  /** Wei of its gas. */
  readonly cost?: bigint;
  /** Undefined in a failure where another program of the account has made the move. */
  readonly error?: Error;
}

/** What a player does and meets, for logs and books. Ends are told at least once, after a restart again. */
export type PlayerEvent =
  | { readonly type: "game"; readonly game: PlayedGame }
  | SentEvent
  | ({ readonly type: "over"; readonly game: PlayedGame } & GameEnd)
  /** Nothing is done in a game, or for a finding (`jobId/batch/slot/turn`), and why. */
  | { readonly type: "rest"; readonly key: string; readonly rest: Rest }
  /** A replay that a game needed: machine steps, and seconds. */
  | { readonly type: "replay"; readonly game: Hex; readonly steps: number; readonly seconds: number }
  /** Something failed that is tried again. */
  | { readonly type: "trouble"; readonly doing: string; readonly error: Error };
