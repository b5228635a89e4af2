// Two chaotic simulations, and their uninterrupted native runs.
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { conunPaths } from "@conun/sdk/node";
import { nativePython } from "../lib/native-python.ts";
import type { BenchContext } from "../lib/report.ts";

/** Reads a number of epochs, and prints one line for each. */
export interface Simulation {
  readonly name: "c" | "numpy";
  readonly path: string;
  /** The command that runs it natively. @param binary Where it may put a compiled program. */
  nativeCommand(binary: string, signal: AbortSignal): Promise<readonly [file: string, ...args: string[]]>;
}

const execute = promisify(execFile);

export const LATTICE: Simulation = {
  name: "c",
  path: join(import.meta.dirname, "programs", "lattice.c"),
  async nativeCommand(binary, signal) {
    // Fused multiply-adds round differently from WebAssembly, which has none.
    await execute("gcc", ["-O3", "-march=native", "-ffp-contract=off", this.path, "-o", binary], { signal });
    return [binary];
  },
};
export const WEATHER: Simulation = {
  name: "numpy",
  path: join(import.meta.dirname, "programs", "weather.py"),
  async nativeCommand(_, signal) {
    return [await nativePython(signal), this.path];
  },
};
export const SIMULATIONS: readonly Simulation[] = [LATTICE, WEATHER];

/** What a native run prints. The longest run so far is cached: a shorter one prints its first lines. */
export async function nativeOutput(simulation: Simulation, epochs: number, { signal }: BenchContext): Promise<string> {
  const folder = join(conunPaths().cache, "bench", "long");
  const digest = createHash("sha256").update(await readFile(simulation.path));
  const stem = join(folder, digest.digest("hex").slice(0, 16));
  const lines = (await readFile(`${stem}.txt`, "utf8").catch(() => "")).match(/.*\n/g) ?? [];
  if (lines.length >= epochs) return lines.slice(0, epochs).join("");

  await mkdir(folder, { recursive: true });
  const [file, ...args] = await simulation.nativeCommand(stem, signal);
  const running = execute(file, args, { signal, maxBuffer: 2 ** 28 });
  running.child.stdin?.end(`${epochs}\n`);
  const { stdout } = await running;
  await writeFile(`${stem}.txt`, stdout);
  return stdout;
}
