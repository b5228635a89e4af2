// `conun.map` from a Python process, on `conun dev`.
import { join } from "node:path";
import { at } from "../../scripts/lib/workspace.ts";
import { round } from "../lib/figures.ts";
import { DASK_VERSION, nativePython } from "../lib/native-python.ts";
import { withChildrenSeconds } from "../lib/processes.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import type { Dev } from "../plan/network.ts";
import { startScript } from "./native.ts";

/** Seconds until the first and the last result, and the CPU seconds of each side. */
interface Timing {
  readonly first: number;
  readonly all: number;
  readonly requester: number;
  readonly network: number;
}

/** Runs steps of maps.py in one process. */
async function timingsOf<Step extends string>(
  steps: readonly Step[],
  dev: Dev,
  { log, signal }: BenchContext,
): Promise<Record<Step, Timing>> {
  const env = { ...dev.env, CONUN_COMMAND: at("bin", "conun"), PYTHONPATH: at("python", "src") };
  using script = startScript(await nativePython(signal), join(import.meta.dirname, "maps.py"), env);
  const timings = {} as Record<Step, Timing>;
  for (const step of steps) {
    signal.throwIfAborted();
    const before = [withChildrenSeconds(script.pid), withChildrenSeconds(dev.pid)] as const;
    const { first, all } = JSON.parse(await script.ask(step)) as Timing;
    const [requester, network] = [
      withChildrenSeconds(script.pid) - before[0],
      withChildrenSeconds(dev.pid) - before[1],
    ];
    timings[step] = { first, all, requester, network };
    log(`${step}: first result after ${first.toFixed(1)} s, all after ${all.toFixed(1)} s; ${cpuNote(timings[step])}`);
  }
  return timings;
}

const cpuNote = ({ requester, network }: Timing): string =>
  `CPU: requester ${requester.toFixed(1)} s, network ${network.toFixed(1)} s`;

const seconds = (name: string, value: number, note: string, goal: number | null = null): Row => ({
  name,
  value: round(value),
  unit: "s",
  goal,
  note,
});

export async function mapRows(dev: Dev, context: BenchContext): Promise<Row[]> {
  const { on_dask: dask, on_conun: conun } = await timingsOf(["warm", "on_dask", "on_conun"], dev, context);
  return [
    { name: "map_over_dask", value: round(conun.all / dask.all), unit: "x Dask", goal: 3.5 },
    seconds("map_s", conun.all, cpuNote(conun)),
    seconds("map_dask_s", dask.all, `Dask ${DASK_VERSION}, two processes`),
  ];
}

export async function secondMapRows(dev: Dev, context: BenchContext): Promise<Row[]> {
  const { first_numpy: first, second_numpy: second } = await timingsOf(["first_numpy", "second_numpy"], dev, context);
  return [
    seconds("second_map_first_result_s", second.first, cpuNote(second), 6),
    seconds("first_map_first_result_s", first.first, cpuNote(first)),
  ];
}
