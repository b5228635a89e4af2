import { readFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { inputRegion, pin } from "@conun/vm";
import { type TracedTask, TracePool } from "@conun/vm/internal/pool";
import type { RowGroup } from "./rows.ts";

/** The task is stopped at its limit. */
const LIMITS = { steps: 10n ** 9n, pages: 1024, outputBytes: 1024 };
const TASKS_A_CORE = 2;

/** How long the replays take that the openings of several games need, on one core and on all. */
export const replayRows: RowGroup = async ({ signal }) => {
  const program = new Uint8Array(await readFile(new URL("../kernels/sha256.wasm", import.meta.url)));
  const task = {
    program,
    programId: pin(program).id,
    region: inputRegion({ stdin: new Uint8Array(0) }),
    limits: LIMITS,
  };
  const cores = availableParallelism();
  const count = TASKS_A_CORE * cores;
  const [one, all] = [await secondsOn(1, task, count, signal), await secondsOn(cores, task, count, signal)];
  const note = `${count} tasks of 10^9 steps, the start of processes included`;
  return [
    { name: "replays_one_core_s", value: Math.round(one * 10) / 10, unit: "s", goal: null, note },
    { name: "replays_all_cores_s", value: Math.round(all * 10) / 10, unit: "s", goal: null, note: `on ${cores} cores` },
  ];
};

async function secondsOn(size: number, task: TracedTask, count: number, signal: AbortSignal): Promise<number> {
  await using pool = new TracePool({ size });
  const begun = performance.now();
  await Promise.all(Array.from({ length: count }, () => pool.trace(task).end({ signal })));
  return (performance.now() - begun) / 1000;
}
