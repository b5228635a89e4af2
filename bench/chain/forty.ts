import { readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type DevNetwork, endOf, startDev } from "../../cli/test/lib/network.ts";
import { median, round } from "../lib/figures.ts";
import type { Row } from "../lib/report.ts";
import { DIGITS, lines } from "./tasks.ts";

const TASKS = 40;
const RUNS = 5;
/** As many as `conun dev` has by itself. */
const WORKERS = 2;

/** Forty short tasks on the local network, from the start of `conun job map`. */
export async function forty(): Promise<Row[]> {
  const dev = await startDev(WORKERS);
  try {
    writeFileSync(dev.path("inputs"), lines(TASKS));
    const runs: Waited[] = [];
    for (let run = 0; run < RUNS; run++) runs.push(await mapOnce(dev, dev.path(`results-${run}`)));
    const row = (name: string, until: keyof Waited, goal: number | null, what: string): Row => {
      const all = runs.map((one) => one[until]);
      const note = `${TASKS} short tasks on \`conun dev\`, until ${what}, median of ${all.join(", ")}`;
      return { name, value: median(all), unit: "s", goal, note };
    };
    return [
      row("forty_s", "written", 15, "all results are final and in their files"),
      row("forty_shown_s", "shown", null, "the command says that all results are here"),
    ];
  } finally {
    await dev.stop();
  }
}

interface Waited {
  readonly shown: number;
  readonly written: number;
}

async function mapOnce(dev: DevNetwork, out: string): Promise<Waited> {
  const began = Date.now();
  const seconds = (time: number): number => round((time - began) / 1000);
  const command = dev.start("src/main.ts", [
    "job",
    "map",
    DIGITS,
    "--lines",
    dev.path("inputs"),
    "--out",
    out,
    "--yes",
  ]);
  let shown = Number.NaN;
  command.stderr?.on("data", (said: Buffer) => {
    if (said.includes("results have arrived")) shown = seconds(Date.now());
  });
  const { code, stderr } = await endOf(command);
  if (code !== 0) throw new Error(`conun job map ended with ${code}:\n${stderr}`);
  const files = readdirSync(out).filter((name) => name.endsWith(".out"));
  return { shown, written: seconds(Math.max(...files.map((name) => statSync(join(out, name)).mtimeMs))) };
}
