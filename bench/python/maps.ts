// `conun.map` from a Python process, on `conun dev`.
import { join } from "node:path";
import { at } from "../../scripts/lib/workspace.ts";
import { type Dev, withDev } from "../lib/dev.ts";
import { median, round } from "../lib/figures.ts";
import { DASK_VERSION, nativePython } from "../lib/native-python.ts";
import { withChildrenSeconds } from "../lib/processes.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { startScript } from "./native.ts";

/** Calls that are timed after an executor's first one. */
const SUBMITS = 5;
const FIT_RUNS = 3;

/** Seconds until the first result, a quarter of them and the last one, and the CPU seconds of each side. */
interface Timing {
  readonly first: number;
  readonly quarter: number;
  readonly all: number;
  readonly requester: number;
  readonly network: number;
}

/** Runs steps of maps.py in one new process. @param setup A step that comes first and is not timed. */
async function timingsOf<const Steps extends readonly string[]>(
  steps: Steps,
  dev: Dev,
  { log, signal }: BenchContext,
  setup?: string,
): Promise<{ [Place in keyof Steps]: Timing }> {
  const env = { ...dev.env, CONUN_COMMAND: at("bin", "conun"), PYTHONPATH: at("python", "src") };
  using script = startScript(await nativePython(signal), join(import.meta.dirname, "maps.py"), env);
  if (setup !== undefined) await script.ask(setup);
  const timings: Timing[] = [];
  for (const step of steps) {
    signal.throwIfAborted();
    const before = { requester: withChildrenSeconds(script.pid), network: withChildrenSeconds(dev.pid) };
    const { first, quarter, all } = JSON.parse(await script.ask(step)) as Timing;
    const requester = withChildrenSeconds(script.pid) - before.requester;
    const network = withChildrenSeconds(dev.pid) - before.network;
    const timing = { first, quarter, all, requester, network };
    timings.push(timing);
    log(`${step}: first result after ${first.toFixed(1)} s, all after ${all.toFixed(1)} s; ${cpuNote(timing)}`);
  }
  return timings as { [Place in keyof Steps]: Timing };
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
  const [, dask, conun] = await timingsOf(["warm", "on_dask", "on_conun"], dev, context, "choose_walks");
  return [
    { name: "map_over_dask", value: round(conun.all / dask.all), unit: "x Dask", goal: 2.5 },
    seconds("map_s", conun.all, cpuNote(conun)),
    seconds("map_dask_s", dask.all, `Dask ${DASK_VERSION}, two processes`),
  ];
}

async function timeFits(dev: Dev, context: BenchContext): Promise<Record<"firstUse" | "dask" | "conun", Timing>> {
  const [firstUse] = await timingsOf(["first_use"], dev, context, "choose_other_fits");
  const [dask, conun] = await timingsOf(["on_dask", "on_conun"], dev, context, "choose_fits");
  return { firstUse, dask, conun };
}

/** Each run has a network of its own, to which the program is new. */
export async function sklearnRows(context: BenchContext): Promise<Row[]> {
  const runs: Awaited<ReturnType<typeof timeFits>>[] = [];
  while (runs.length < FIT_RUNS) runs.push(await withDev(0, (_, dev) => timeFits(dev, context)));
  const middle = (side: keyof (typeof runs)[number]): [Timing, string] => {
    const timings = runs.map((run) => run[side]);
    const note = `median of ${timings.map(({ all }) => all.toPrecision(3)).join(", ")} s`;
    return [timings.toSorted((a, b) => a.all - b.all)[(FIT_RUNS - 1) / 2] as Timing, note];
  };
  const [firstUse, firstUseRuns] = middle("firstUse");
  const [conun, conunRuns] = middle("conun");
  const [dask, daskRuns] = middle("dask");
  return [
    { name: "sklearn_over_dask", value: round(conun.all / dask.all), unit: "x Dask", goal: 3.5 },
    { name: "first_ordered_share", value: round(conun.first / conun.all), unit: "of the job", goal: 0.5 },
    { name: "quarter_ordered_share", value: round(conun.quarter / conun.all), unit: "of the job", goal: null },
    seconds("sklearn_first_use_s", firstUse.all, `${firstUseRuns}; ${cpuNote(firstUse)}`),
    seconds("sklearn_s", conun.all, `${conunRuns}; ${cpuNote(conun)}`),
    seconds("sklearn_dask_s", dask.all, `${daskRuns}; Dask ${DASK_VERSION}, two processes`),
  ];
}

export async function submitRows(dev: Dev, context: BenchContext): Promise<Row[]> {
  const [, ...later] = await timingsOf(Array<string>(1 + SUBMITS).fill("submit"), dev, context);
  const note = `median of ${SUBMITS} calls`;
  return [
    seconds("submit_cpu_s", median(later.map(({ requester }) => requester)), note, 0.5),
    seconds("submit_round_trip_s", median(later.map(({ all }) => all)), note),
  ];
}

export async function secondMapRows(dev: Dev, context: BenchContext): Promise<Row[]> {
  const [first, second] = await timingsOf(["first_numpy", "second_numpy"], dev, context);
  return [
    seconds("second_map_first_result_s", second.first, cpuNote(second), 6),
    seconds("first_map_first_result_s", first.first, cpuNote(first)),
  ];
}
