import { type Fault, forAWhile, pick } from "./fault.ts";

/** What happens between the machines of the café, and beyond. */
export const network: readonly Fault[] = [
  {
    name: "half the seats cut off",
    said: /disconnected unexpectedly/,
    strike: async ({ seats }, random) => {
      const wire = pick(seats.switches, random);
      await forAWhile(wire.cut, wire.mend);
    },
  },
  {
    name: "connections dead without a word",
    said: /disconnected unexpectedly/,
    mayPass: true, // a hub that is killed meanwhile never hears of it
    strike: async ({ seats }, random) => forAWhile(pick(seats.switches, random).deaden, () => undefined),
  },
  {
    name: "storage gone",
    said: /could not be fetched|storage/i,
    mayPass: true,
    strike: async ({ market }) => {
      await market.storage.stop("SIGKILL");
      await forAWhile(
        () => undefined,
        () => undefined,
      );
      await market.storage.start();
    },
  },
];
