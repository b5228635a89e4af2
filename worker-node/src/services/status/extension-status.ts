// The parts of the status file that containers, fleets and phones fill in.
import type { ContainerCapacity } from "@conun/sdk/internal";

/** Whether containers run, for `status`. */
export type ContainerStatus =
  | { readonly state: "testing" }
  | ({
      readonly state: "ready";
      readonly gpuProblems?: readonly string[];
      readonly mountProblems?: readonly string[];
    } & ContainerCapacity)
  | { readonly state: "unavailable"; readonly cause: string; readonly fix: string };

/** A seat that computed wrongly, and gets no tasks. */
export interface OutSeat {
  readonly seat: string;
  readonly name: string;
  readonly group: string;
  /** Unix milliseconds. */
  readonly at: number;
  /** What it was wrong about, in words. */
  readonly task: string;
}

/** A machine of the fleet as its owner sees it. */
export interface SeatStatus {
  readonly seat: string;
  readonly name: string;
  readonly group: string;
  readonly cores: number;
  readonly running: number;
  /** Why it does not compute; undefined while it does. */
  readonly hold?: { readonly reason: string; readonly text: string; readonly until?: number | undefined } | undefined;
  /** Unix milliseconds. */
  readonly since: number;
}

export interface FleetStatus {
  /** With this other machines join; whoever knows it may. */
  readonly joinCode: string | undefined;
  /** What is wrong with `fleet.toml`. */
  readonly problem?: string | undefined;
  /** The hub's own machine. */
  readonly own?: SeatStatus | undefined;
  readonly seats: readonly SeatStatus[];
  /** Those that computed wrongly, connected or not. */
  readonly out?: readonly OutSeat[];
}

export interface PayoutProblem {
  readonly what: string;
  readonly todo: string;
}

export interface LiveFigures {
  readonly connected: number;
  /** Of those nodes, that can take tasks now. */
  readonly threads: number;
  /** Stake behind unchecked answers. With `loss`, it stays within `maxLoss`. */
  readonly atRisk: string;
  readonly loss: string;
  readonly maxLoss: string;
}

/** Amounts are wei of CON, as decimal text. */
export interface PublicStatus {
  readonly accounts: number;
  readonly excluded: number;
  readonly pending: string;
  readonly heldBack: string;
  readonly due: string;
  /** Forfeits of excluded nodes that are still to be burned. The stored status file of 0.2.0 lacks it. */
  readonly toBurn?: string | undefined;
  /** Undefined unless the worker accepts public nodes. */
  readonly live?: LiveFigures | undefined;
  readonly problem?: PayoutProblem | undefined;
}

/** A phone as `conun-worker phones` and the phone itself show it. Amounts as decimal text in wei. */
export interface PhoneStatus {
  readonly name: string;
  /** Unix seconds. */
  readonly since: number;
  readonly seen: number;
  /** Answers that were accepted. */
  readonly tasks: number;
  /** Why it gets no tasks any more. */
  readonly dropped: string | undefined;
  readonly earned: string;
  /** What it can expect for results that are not final yet. */
  readonly awaited: string;
  /** Whether it computes now. */
  readonly here: boolean;
  /** The share of its answers that was last computed again. */
  readonly checked: number;
}
