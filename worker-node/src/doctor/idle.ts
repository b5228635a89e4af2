import type { Config } from "../config/schema.ts";
import { thisMachine } from "../idle/machine.ts";
import type { Machine } from "../idle/reading.ts";
import { judgeMachine, rulesOf } from "../idle/rules.ts";
import { type Check, ok, warn } from "./check.ts";

/** Whether it can be seen from here that nobody uses this machine: a worker that waits for that would never compute. */
export function idleCheck({ run }: Pick<Config, "run">, open: () => Machine = thisMachine): Check {
  return {
    name: "idle",
    run: async () => {
      if (run.mode !== "auto") return [];
      const machine = open();
      try {
        const hold = judgeMachine(rulesOf(run), await machine.read([]), Date.now());
        if (hold?.reason !== "unknown") return [ok("idle", "idle detection works on this machine")];
        const causes = (machine.unseen ?? []).map((one) => `; it cannot detect ${one}`).join("");
        return [warn("idle", `no task ever runs: ${hold.text.toLowerCase()}${causes}`, hold.todo)];
      } finally {
        machine.close();
      }
    },
  };
}
