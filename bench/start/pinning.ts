import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { start } from "../../test/lib/process.ts";
import { withPeak } from "../lib/processes.ts";
import type { BenchContext, Row } from "../lib/report.ts";

/** What it takes to pin and compile a program of which nothing is kept. */
export async function pinningRows(program: Uint8Array, { signal }: BenchContext): Promise<Row[]> {
  await using stage = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "conun-pinning-"));
  stage.defer(() => rm(folder, { recursive: true, force: true }));
  await writeFile(join(folder, "program.wasm"), program, { signal });
  const side = start("bench/start/pinning-side.ts", ["program.wasm", "pinned"], { name: "pinning", folder });
  signal.addEventListener("abort", () => side.signal("SIGTERM"));
  const { mib, seconds } = await withPeak(side.pid, side.ended);
  if ((await side.ended) !== 0) throw new Error(side.log);
  const note = "one run: the most that a pool and all its processes hold together, until a task with pandas has ended";
  return [
    { name: "pin_mib", value: mib, unit: "MiB", goal: 1500, note },
    { name: "pin_s", value: Math.round(seconds), unit: "s", goal: null },
  ];
}
