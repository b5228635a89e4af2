// A native map on `conun dev --containers`, beside Dask. It has a network of its own, so no container is warm.
import { join } from "node:path";
import { at } from "../../scripts/lib/workspace.ts";
import { type Dev, withDev } from "../lib/dev.ts";
import { round } from "../lib/figures.ts";
import { DASK_VERSION, nativePython } from "../lib/native-python.ts";
import { withChildrenSeconds } from "../lib/processes.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { type NativeScript, startScript } from "./native.ts";

export const PREDICTIONS = join(import.meta.dirname, "pool", "predictions.py");
const WORKERS = 2;
const SMALL_TASK_SECONDS = 0.008;

interface Timing {
  readonly results: string;
  readonly seconds: number;
  /** CPU seconds of all processes, and the share of them that `conun dev` and its containers took. */
  readonly cpu: number;
  readonly networkCpu: number;
}

async function timeStep(script: NativeScript, step: string, dev?: Dev): Promise<Timing> {
  const networkSeconds = (): number => (dev === undefined ? 0 : withChildrenSeconds(dev.pid));
  const before = { script: withChildrenSeconds(script.pid), network: networkSeconds(), at: performance.now() };
  const results = await script.ask(step);
  const seconds = (performance.now() - before.at) / 1000;
  const networkCpu = networkSeconds() - before.network;
  return { results, seconds, networkCpu, cpu: networkCpu + withChildrenSeconds(script.pid) - before.script };
}

export async function onDask(python: string, taskSeconds: number): Promise<Timing> {
  using script = startScript(python, PREDICTIONS);
  await script.ask("start_dask");
  const timing = await timeStep(script, `on_dask ${taskSeconds}`);
  await script.ask("stop_dask");
  return timing;
}

async function onConun(python: string, taskSeconds: number, dev: Dev): Promise<Timing> {
  const env = { ...dev.env, CONUN_COMMAND: at("bin", "conun"), PYTHONPATH: at("python", "src") };
  {
    using earlier = startScript(python, PREDICTIONS, env);
    await earlier.ask("cache_image");
  }
  using script = startScript(python, PREDICTIONS, env);
  return await timeStep(script, `on_conun ${taskSeconds}`, dev);
}

async function compare(taskSeconds: number, { log, signal }: BenchContext): Promise<{ dask: Timing; conun: Timing }> {
  const python = await nativePython(signal);
  const dask = await onDask(python, taskSeconds);
  log(`Dask: ${dask.seconds.toFixed(1)} s; CPU: ${dask.cpu.toFixed(1)} s`);
  signal.throwIfAborted();
  const launcher = [python, at("bench", "lib", "subreaper.py")];
  const conun = await withDev(0, (_, dev) => onConun(python, taskSeconds, dev), WORKERS, ["--containers"], launcher);
  log(`CONUN: ${conun.seconds.toFixed(1)} s; ${cpuNote(conun)}`);
  if (conun.results !== dask.results) throw new Error("The workers' results differ from Dask's.");
  return { dask, conun };
}

const cpuNote = ({ cpu, networkCpu }: Timing): string =>
  `CPU: requester ${(cpu - networkCpu).toFixed(1)} s, network and containers ${networkCpu.toFixed(1)} s`;

export async function nativeSmallRows(context: BenchContext): Promise<Row[]> {
  const { dask, conun } = await compare(SMALL_TASK_SECONDS, context);
  const daskNote = `Dask ${DASK_VERSION}, two processes`;
  return [
    { name: "native_small_cpu_over_dask", value: round(conun.cpu / dask.cpu), unit: "x Dask", goal: 2.5 },
    { name: "native_small_cpu_s", value: round(conun.cpu), unit: "s", goal: null, note: cpuNote(conun) },
    { name: "native_small_cpu_dask_s", value: round(dask.cpu), unit: "s", goal: null, note: daskNote },
  ];
}
