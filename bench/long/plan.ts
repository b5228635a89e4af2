// The time from the command to the posted job, for tasks of more than an hour.

import { withDev } from "../lib/dev.ts";
import { round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { submitTask } from "./commands.ts";
import { SIMULATIONS } from "./simulations.ts";

const EPOCHS = "100000";

export async function planRows({ log }: BenchContext): Promise<Row[]> {
  const rows: Row[] = [];
  for (const { name, path } of SIMULATIONS) {
    // A network for each command, so that no worker computes meanwhile. The first command fills this machine's caches.
    for (const isMeasured of [false, true]) {
      const seconds = await withDev(0, async (_, { env }) => {
        const began = performance.now();
        await submitTask(path, EPOCHS, env);
        return (performance.now() - began) / 1000;
      });
      log(`${name}: posted and handed to the relay after ${seconds.toFixed(1)} s`);
      if (isMeasured) rows.push({ name: `plan_${name}_s`, value: round(seconds), unit: "s", goal: null });
    }
  }
  return [{ name: "plan_s", value: Math.max(...rows.map(({ value }) => value)), unit: "s", goal: 15 }, ...rows];
}
