import { HOLD_REASONS } from "../idle/rules.ts";
import type { FleetStatus, SeatStatus } from "../services/status/extension-status.ts";
import type { Reading, Sample } from "./gauges.ts";

/** Seats that are shown one by one. */
const MOST_SEATS = 1000;
const REASONS: ReadonlySet<string> = new Set([...HOLD_REASONS, "starting", "gone"]);

/** Why a seat does not compute; a seat of another version may say what nobody knows here. */
function reasonOf({ hold }: SeatStatus): string {
  if (hold === undefined) return "none";
  return REASONS.has(hold.reason) ? hold.reason : "other";
}

/** Sums by group and one more thing. */
function summed(seats: readonly SeatStatus[], label: string, of: (seat: SeatStatus) => Record<string, number>) {
  const sums = new Map<string, Sample>();
  for (const seat of seats) {
    for (const [value, count] of Object.entries(of(seat))) {
      const key = JSON.stringify([seat.group, value]);
      const before = sums.get(key)?.[1] ?? 0;
      sums.set(key, [{ group: seat.group, [label]: value }, before + count]);
    }
  }
  return [...sums.values()];
}

/** Other machines that compute for a worker. */
export const FLEET: readonly Reading<FleetStatus>[] = [
  {
    ...{ name: "conun_fleet_connected", type: "gauge", help: "Connected fleet nodes" },
    read: ({ seats }) => [[{}, seats.length]],
  },
  {
    ...{ name: "conun_fleet_seats", type: "gauge", labels: ["group", "reason"] },
    help: "Connected fleet nodes by the reason they are not computing; none: they may compute",
    read: ({ seats }) => summed(seats, "reason", (seat) => ({ [reasonOf(seat)]: 1 })),
  },
  {
    ...{ name: "conun_fleet_cores", type: "gauge", labels: ["group", "state"] },
    help: "Cores of fleet nodes: working, free, or held back for the machine's user",
    read: ({ seats }) =>
      summed(seats, "state", ({ cores, hold, running }) => {
        const atWork = hold === undefined ? Math.min(cores, running) : 0;
        return { running: atWork, free: hold === undefined ? cores - atWork : 0, held: hold === undefined ? 0 : cores };
      }),
  },
  {
    ...{ name: "conun_fleet_tasks", type: "gauge", help: "Tasks running on fleet nodes" },
    read: ({ seats }) => [[{}, seats.reduce((sum, { running }) => sum + running, 0)]],
  },
  {
    ...{ name: "conun_fleet_seat_free", type: "gauge", labels: ["seat", "name", "group"] },
    help: "Whether a fleet node may compute now; absent if it is not connected",
    read: ({ seats }) =>
      seats
        .slice(0, MOST_SEATS)
        .map(({ seat, name, group, hold }) => [{ seat, name, group }, hold === undefined ? 1 : 0]),
  },
  {
    ...{ name: "conun_fleet_seat_out", type: "gauge", labels: ["seat", "name", "group"] },
    help: "Fleet nodes excluded for a wrong result, connected or not",
    read: ({ out = [] }) => out.slice(0, MOST_SEATS).map(({ seat, name, group }) => [{ seat, name, group }, 1]),
  },
];
