// What a task costs before its program does anything, in a worker's process that has run the program before: scripts
// whose first line prints, and a script with 200 MB of files beside the same one without.
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BuildOptions, buildProgram } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";

const RUNS = 21;
const FILE_BYTES = 200_000_000;
const LIMITS = { steps: 10n ** 11n, pages: 8192, outputBytes: 1000 };

const SCRIPTS = [
  { language: "javascript", text: "console.log(1)", goal: 20 },
  { language: "python", text: "print(1)", goal: 100 },
  { language: "ruby", text: "puts 1", goal: null },
] as const;

export async function taskRows({ log, signal }: BenchContext): Promise<Row[]> {
  await using pool = createPool({ size: 1, lowPriority: false });
  const region = inputRegion({ stdin: new Uint8Array(0) });
  const load = async (text: string, options: BuildOptions) => {
    const { bytes } = await buildProgram(text, options);
    const { programId: id } = await pool.load(bytes, { signal });
    return async (): Promise<number> => {
      const began = performance.now();
      const { kind, code } = await pool.run(id, region, LIMITS, { signal });
      if (kind !== "halted" || code !== 0) throw new Error(`${text} ended with ${kind} ${code}`);
      return performance.now() - began;
    };
  };

  const rows: Row[] = [];
  for (const { language, text, goal } of SCRIPTS) {
    const task = await load(text, { language });
    const times: number[] = [];
    for (let i = 0; i <= RUNS; i++) times.push(await task());
    const value = round(median(times.slice(1)));
    log(`${language}: ${value} ms`);
    rows.push({ name: language, value, unit: "ms", goal });
  }

  const files = await mkdtemp(join(tmpdir(), "conun-starts-"));
  try {
    await writeFile(join(files, "large"), Buffer.alloc(FILE_BYTES, "all kinds of bytes"));
    const { text, language } = SCRIPTS[0];
    const [without, beside] = [await load(text, { language }), await load(text, { language, files })];
    const more: number[] = [];
    for (let i = 0; i <= RUNS; i++) {
      const alone = await without();
      more.push((await beside()) - alone);
    }
    const value = round(median(more.slice(1)));
    rows.push({ name: "files", value, unit: "ms more", goal: 5, note: "200 MB that the task does not read" });
  } finally {
    await rm(files, { recursive: true });
  }
  return rows;
}
