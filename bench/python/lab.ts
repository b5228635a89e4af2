// Python in a trusted lab with two workers of one thread. It takes turns with Dask on the machine.
import { appendFile, cp } from "node:fs/promises";
import { join } from "node:path";
import { at } from "../../scripts/lib/workspace.ts";
import { withDesktops } from "../lab/desktops.ts";
import { median, round } from "../lib/figures.ts";
import { DASK_VERSION, nativePython } from "../lib/native-python.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { type NativeScript, startScript } from "./native.ts";
import { onDask, PREDICTIONS } from "./pool.ts";

const RUNS = 3;
const CALLS = at("bench", "python", "calls.py");
const NATIVE_TASK_SECONDS = 0.5;

/** A user of the lab. */
interface User {
  readonly python: string;
  readonly folder: string;
  start(script: string): NativeScript;
}

/** Seconds of each run, by what was timed. */
type Runs<Side extends string> = Record<Side, number[]>;

export async function withUser(signal: AbortSignal, work: (user: User) => Promise<Row[]>): Promise<Row[]> {
  const python = await nativePython(signal);
  return await withDesktops(
    signal,
    async ({ lab }) => {
      const { env, folder } = await lab.user("student");
      const variables = { ...env, CONUN_COMMAND: at("bin", "conun"), PYTHONPATH: at("python", "src") };
      return await work({ python, folder, start: (script) => startScript(python, script, variables) });
    },
    { machines: 2, threads: 1 },
  );
}

async function inNewProcess(user: User, path: string, step: string): Promise<string> {
  using script = user.start(path);
  return await script.ask(step);
}

export const cacheImage = (user: User, script: string): Promise<string> =>
  inNewProcess(user, at("bench", "python", "cache_image.py"), script);

export async function repeat<Side extends string>(
  { log, signal }: BenchContext,
  measure: (run: number) => Promise<Record<Side, number>>,
): Promise<Runs<Side>> {
  const runs: Partial<Runs<Side>> = {};
  for (let run = 0; run < RUNS; run++) {
    signal.throwIfAborted();
    const seconds = await measure(run);
    log(JSON.stringify(seconds));
    for (const side of Object.keys(seconds) as Side[]) runs[side] = [...(runs[side] ?? []), seconds[side]];
  }
  return runs as Runs<Side>;
}

export function secondsRow(name: string, times: readonly number[], ...notes: string[]): Row {
  const note = [`median of ${times.map((one) => one.toPrecision(3)).join(", ")} s`, ...notes].join("; ");
  return { name: `${name}_s`, value: round(median(times)), unit: "s", goal: null, note };
}

export const daskRows = (name: string, goal: number, seconds: number, dask: readonly number[]): Row[] => [
  { name: `${name}_over_dask`, value: round(seconds / median(dask)), unit: "x Dask", goal },
  secondsRow(`${name}_dask`, dask, `Dask ${DASK_VERSION}, two processes`),
];

const loopRows = (name: string, goal: number, { dask, last, all }: Runs<"dask" | "last" | "all">): Row[] => [
  ...daskRows(name, goal, median(all), dask),
  secondsRow(name, all, `last result after ${median(last).toFixed(1)} s`),
];

export const callRows = (context: BenchContext): Promise<Row[]> =>
  withUser(context.signal, async (user) => {
    await cacheImage(user, CALLS);
    const time = async (side: string): Promise<number> => Number(await inNewProcess(user, CALLS, `call ${side}`));
    const { dask, native, sandboxed } = await repeat(context, async () => ({
      dask: await time("dask"),
      native: await time("native"),
      sandboxed: await time("sandboxed"),
    }));
    return [
      ...daskRows("call", 10, Math.max(median(native), median(sandboxed)), dask),
      secondsRow("call_native", native),
      secondsRow("call_sandboxed", sandboxed),
    ];
  });

export const roundsRows = (context: BenchContext): Promise<Row[]> =>
  withUser(context.signal, async (user) => {
    await cacheImage(user, CALLS);
    const time = async (side: string): Promise<number> => Number(await inNewProcess(user, CALLS, `rounds ${side}`));
    const { dask, own } = await repeat(context, async () => ({ dask: await time("dask"), own: await time("native") }));
    return [...daskRows("rounds", 1.25, median(own), dask), secondsRow("rounds", own)];
  });

export const nativeRows = (context: BenchContext): Promise<Row[]> =>
  withUser(context.signal, async (user) => {
    await cacheImage(user, PREDICTIONS);
    const copy = join(user.folder, "pool");
    await cp(at("bench", "python", "pool"), copy, { recursive: true });
    const runs = await repeat(context, async (run) => {
      const dask = await onDask(user.python, NATIVE_TASK_SECONDS);
      // A new program has no warm container, so its imports count as they do on Dask.
      await appendFile(join(copy, "model.py"), `# Run ${run}\n`);
      const answer = await inNewProcess(user, join(copy, "predictions.py"), `in_lab ${NATIVE_TASK_SECONDS}`);
      const { results, last, all } = JSON.parse(answer) as { results: string; last: number; all: number };
      if (results !== dask.results) throw new Error("The workers' results differ from Dask's.");
      return { dask: dask.seconds, last, all };
    });
    return loopRows("native", 1.1, runs);
  });

export const labMapRows = (context: BenchContext): Promise<Row[]> =>
  withUser(context.signal, async (user) => {
    using script = user.start(at("bench", "python", "maps.py"));
    const time = async (step: string) => JSON.parse(await script.ask(step)) as { last: number; all: number };
    await script.ask("choose_walks");
    await script.ask("warm");
    const runs = await repeat(context, async () => {
      const dask = await time("on_dask");
      const { last, all } = await time("on_conun");
      return { dask: dask.all, last, all };
    });
    return loopRows("lab_map", 2.2, runs);
  });
