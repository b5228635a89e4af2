import { setTimeout as sleep } from "node:timers/promises";
import { nameOf } from "../fleet/seats.ts";
import { type Fault, forAWhile, pick } from "./fault.ts";

const HOUR = 3600;
/** A battery that is empty, another system's time zone, a wrong year. */
const JUMPS = [9 * HOUR, 400 * 24 * HOUR] as const;
const LOGGED_OUT_SECONDS = 5;
const REPAIR_SECONDS = 10;

/** What happens to the hub's machine, and to the seats. */
export const machine: readonly Fault[] = [
  {
    name: "seats killed",
    said: /disconnected unexpectedly/,
    strike: async ({ seats }, random) => {
      const groups = [...new Set([0, 1].map(() => Math.floor(random() * seats.groups)))];
      for (const group of groups) seats.kill(group);
      await sleep(10_000);
      for (const group of groups) seats.restart(group);
    },
  },
  {
    name: "a seat turns faulty",
    said: /computed a wrong result/,
    strike: async (cafe, random) => {
      const { faulty, count } = cafe.seats;
      // Not the one with the display, which has to compute.
      const others = Array.from({ length: count }, (_, seat) => seat).filter((one) => one > 0 && !faulty.includes(one));
      cafe.seats.setFaulty([pick(others, random)]);
      await sleep(REPAIR_SECONDS * 1000);
      for (const repaired of faulty) await cafe.hub.admit(nameOf(repaired));
    },
  },
  {
    name: "X server started anew",
    strike: async (cafe) => {
      await cafe.seats.display?.stop();
      await sleep(LOGGED_OUT_SECONDS * 1000);
      await cafe.seats.display?.start();
      await cafe.computes(0);
    },
  },
  {
    name: "disk full",
    said: /disk is full/i,
    strike: async ({ disk }) =>
      forAWhile(
        () => disk?.fill(),
        () => disk?.free(),
      ),
  },
  {
    name: "clock ahead",
    said: /clock/,
    strike: async ({ hub }, random) =>
      forAWhile(
        () => hub.setClock(pick(JUMPS, random)),
        () => hub.setClock(0),
      ),
  },
  {
    name: "clock behind",
    said: /clock/,
    strike: async ({ hub }, random) =>
      forAWhile(
        () => hub.setClock(-pick(JUMPS, random)),
        () => hub.setClock(0),
      ),
  },
];
