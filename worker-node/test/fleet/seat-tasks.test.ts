import { expect } from "chai";
import { parseConfig } from "../../src/config/load.ts";
import { SeatTasks } from "../../src/fleet/seat-tasks.ts";
import { rulesOf } from "../../src/idle/rules.ts";
import { createLog } from "../../src/log.ts";
import { until } from "../lib/wait.ts";

describe("what a seat says of itself", () => {
  it("names the way out where it cannot be seen whether somebody uses it", async () => {
    const said: string[] = [];
    const unseen = { inputIdle: undefined, fullScreen: undefined, onBattery: undefined };
    const pool = { pids: [], start: async () => undefined, stop: async () => undefined, pause: () => undefined };
    const tasks = new SeatTasks({
      ...{ group: "vip", stateDir: "/nonexistent", log: createLog("silent"), say: () => undefined },
      machine: () => ({
        read: async () => ({ ...unseen, otherLoad: undefined, temperature: undefined }),
        close: () => undefined,
      }),
      openPool: () => pool as never,
      onState: (text) => void said.push(text),
    });
    const rules = rulesOf(parseConfig({ run: { mode: "auto" } }).run);
    tasks.hear({ type: "policy", policy: { rules, cores: 1, memoryMiB: 1 } }, Buffer.alloc(0));
    await until("it is told", () => said.length > 0 || undefined, 5);
    await tasks.stop();
    expect(said[0]).to.match(/It is paused: .*mode = "always" in \[groups\.vip\] of the coordinator's fleet\.toml/);
  });
});
