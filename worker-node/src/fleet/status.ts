import type { SeatStatus } from "../services/status/extension-status.ts";
import type { SeatHold } from "./messages.ts";
import type { SeatLink } from "./seat-link.ts";

/** The hub's own machine in the books. */
export const OWN = { seat: "hub", name: "this machine" } as const;

const WRONG: SeatHold = { reason: "wrong", text: "It computed a wrong result" };

export function seatStatus(seat: SeatLink): SeatStatus {
  const { hello, running, since } = seat;
  const hold = seat.isOut ? WRONG : seat.hold;
  return { seat: hello.seat, name: hello.name, group: hello.group, cores: seat.allowed, running, hold, since };
}
