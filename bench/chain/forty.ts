import { writeFileSync } from "node:fs";
import { endOf, startDev } from "../../cli/test/lib/network.ts";
import { median, round } from "../lib/figures.ts";
import type { Row } from "../lib/report.ts";
import { DIGITS, lines } from "./tasks.ts";

const TASKS = 40;
const RUNS = 5;
/** As many as `conun dev` has by itself. */
const WORKERS = 2;

/** Forty short tasks on the local network, from the start of `conun job map` to its end. */
export async function forty(): Promise<Row[]> {
  const dev = await startDev(WORKERS);
  try {
    writeFileSync(dev.path("inputs"), lines(TASKS));
    const seconds: number[] = [];
    for (let run = 0; run < RUNS; run++) {
      const args = ["job", "map", DIGITS, "--lines", dev.path("inputs"), "--out", dev.path(`results-${run}`), "--yes"];
      const began = performance.now();
      const { code, stderr } = await endOf(dev.start("src/main.ts", args));
      if (code !== 0) throw new Error(`conun job map ended with ${code}:\n${stderr}`);
      seconds.push(round((performance.now() - began) / 1000));
    }
    const note = `${TASKS} short tasks, \`conun job map\` on \`conun dev\`, median of ${seconds.join(", ")}`;
    return [{ name: "forty_s", value: median(seconds), unit: "s", goal: 15, note }];
  } finally {
    await dev.stop();
  }
}
