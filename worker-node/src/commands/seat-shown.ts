import type { SeatState } from "../fleet/seat-note.ts";
import { pauseEnd, readPause } from "../idle/pause.ts";

/** What a machine does that computes for another. A pause is known here before the seat has noticed it. */
export function seatText({ hub, state }: SeatState, stateDir: string): string {
  const pause = readPause(stateDir, Date.now());
  return `This machine is a fleet node of ${hub}. ${pause === undefined ? state : `It is paused ${pauseEnd(pause)}.`}`;
}
