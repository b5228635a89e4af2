import type { SeatHold } from "./messages.ts";
import type { OutSeat } from "./out.ts";
import type { SeatLink } from "./seat-link.ts";

/** The hub's own machine in the books. */
export const OWN = { seat: "hub", name: "this machine" } as const;

/** A machine of the fleet as its owner sees it. */
export interface SeatStatus {
  readonly seat: string;
  readonly name: string;
  readonly group: string;
  readonly cores: number;
  readonly running: number;
  /** Why it does not compute; undefined while it does. */
  readonly hold?: SeatHold | undefined;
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

const WRONG: SeatHold = { reason: "wrong", text: "It computed a wrong result" };

export function seatStatus(seat: SeatLink): SeatStatus {
  const { hello, running, since } = seat;
  const hold = seat.isOut ? WRONG : seat.hold;
  return { seat: hello.seat, name: hello.name, group: hello.group, cores: seat.allowed, running, hold, since };
}
