import type { Member } from "../world/accounts.ts";
import type { Setting } from "../world/setting.ts";

/** A call of a function. What it leaves out is taken from its event by name, or is the first of its pool. */
export interface Order {
  /** `contract.function`. */
  readonly call: string;
  /** The event that it is about: the newest of this name, or so many before. `waiting` is a call that is not mined yet. */
  readonly about?: string;
  readonly back?: number;
  /** Names out of pools, by the paths of parameters; `value` is what is sent along. */
  readonly args?: Readonly<Record<string, string>>;
  /** For a function that takes calls to make later: this one. */
  readonly order?: Order;
}

/** It goes into the next block, ahead of all calls that wait. */
export interface CallMove extends Order {
  readonly by: Member;
  /** So many calls, in one block. */
  readonly times?: number;
  /** About each event of the name, also about those that others cause later. */
  readonly each?: true;
}

export type Move =
  | CallMove
  /** Seconds pass. Others move only while the coalition waits. */
  | { readonly wait: number }
  /** Time passes until what an event or an error has named, and so many seconds more. */
  | { readonly until: string; readonly plus: number }
  /** Time passes until somebody has sent a call of this function, which waits. */
  | { readonly before: string }
  /** An account switches off its software, which otherwise does for it what an honest one's does. */
  | { readonly away: Member };

export interface Sequence extends Setting {
  readonly moves: readonly Move[];
}

export const isCall = (move: Move): move is CallMove => "call" in move;
export const isWait = (move: Move): boolean => !isCall(move) && !("away" in move);
