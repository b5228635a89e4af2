import { setTimeout as sleep } from "node:timers/promises";
import type { Fault } from "./fault.ts";

/** In this time seats that have the old code come to the hub. */
const KNOCKING_SECONDS = 10;

/** Keys that are changed while results stand. */
export const keys: readonly Fault[] = [
  {
    name: "new join code",
    said: /rejected a machine with a different join code/,
    strike: async ({ hub, seats }) => {
      await hub.stop();
      await hub.forgetCode();
      await hub.start();
      await sleep(KNOCKING_SECONDS * 1000);
      seats.join(hub.joinCode);
    },
  },
  {
    name: "new operator key",
    once: true,
    strike: (cafe) => cafe.succeed(),
  },
];
