// What checkpoints cost: slower code all the time, and a hand-over through the market after each segment.
import type { JobId } from "@conun/sdk";
import { buildProgram, type Conun } from "@conun/sdk/node";
import { resumable } from "@conun/vm/internal";
import { at } from "../../scripts/lib/workspace.ts";
import { SEGMENT_SECONDS } from "../../sdk/src/requester/plan/lengths.ts";
import { withDev } from "../lib/dev.ts";
import { geomean, median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { loop } from "../plan/work.ts";
import { observe, submitTask } from "./commands.ts";
import { LATTICE, SIMULATIONS, type Simulation, WEATHER } from "./simulations.ts";
import { type Task, timeTask } from "./timing.ts";

const built = (path: string) => async (): Promise<Uint8Array> => (await buildProgram(path)).bytes;
const [PROGRAMS, PYTHON] = [at("bench", "programs"), at("bench", "python")];

const WORKLOADS: Readonly<Record<string, readonly [() => Promise<Uint8Array>, Task]>> = {
  c_stencil: [built(LATTICE.path), { stdin: "8" }],
  c_alignment: [built(`${PROGRAMS}/align.c`), {}],
  c_compression: [built(`${PROGRAMS}/compress.c`), {}],
  cpp_calls: [built(`${PROGRAMS}/exceptions.cpp`), { args: ["calls"] }],
  cpp_containers: [built(`${PROGRAMS}/exceptions.cpp`), { args: ["containers"] }],
  javascript: [async () => (await loop()).bytes, { stdin: "10000000" }],
  python_floats: [built(`${PYTHON}/plain.py`), { stdin: "n_body 1\n" }],
  python_objects: [built(`${PYTHON}/plain.py`), { stdin: "objects 1\n" }],
  numpy: [built(WEATHER.path), { stdin: "6" }],
};

const CHAIN = { epochs: 100, segments: 8 };

/** The times at which the segments of a run were revealed, in seconds. */
async function revealTimes(conun: Conun, jobId: JobId, { signal }: BenchContext): Promise<number[]> {
  const run = await observe(conun, jobId);
  const times: number[] = [];
  for await (const { segments } of run.follow({ until: "revealed", signal })) {
    while (times.length < segments) times.push(performance.now() / 1000);
  }
  return times;
}

/** Seconds that a segment takes beyond its computation: saving, uploading, posting, claiming and loading. */
async function handOverSeconds({ path }: Simulation, context: BenchContext): Promise<number> {
  const whole = await timeTask(resumable(await built(path)()), { stdin: `${CHAIN.epochs / 10}` }, context);
  const steps = (10n * whole.steps) / BigInt(CHAIN.segments);
  const times = await withDev(0, async (conun, { env }) =>
    revealTimes(conun, await submitTask(path, `${CHAIN.epochs}`, env, "--segment-steps", `${steps}`), context),
  );
  return median(times.slice(1).map((time, i) => time - (times[i] as number))) - (10 * whole.seconds) / times.length;
}

export async function overheadRows(context: BenchContext): Promise<Row[]> {
  const code: Row[] = [];
  for (const [name, [build, task]] of Object.entries(WORKLOADS)) {
    const program = await build();
    const [plain, marked] = [await timeTask(program, task, context), await timeTask(resumable(program), task, context)];
    if (!Buffer.from(plain.output).equals(marked.output)) throw new Error(`${name}: the outputs differ`);
    const note = `${round(Number(marked.steps) / Number(plain.steps))} times the steps`;
    code.push({
      name: `code_${name}`,
      value: round(marked.seconds / plain.seconds),
      unit: "x plain",
      goal: null,
      note,
    });
    context.log(`${name}: ${plain.seconds.toFixed(2)} s, resumable ${marked.seconds.toFixed(2)} s; ${note}`);
  }
  const handOvers: Row[] = [];
  for (const simulation of SIMULATIONS) {
    const value = round(await handOverSeconds(simulation, context));
    handOvers.push({ name: `hand_over_${simulation.name}_s`, value, unit: "s", goal: null });
  }
  const share = Math.max(...handOvers.map(({ value }) => value)) / SEGMENT_SECONDS.usual;
  const value = round(geomean(code.map((row) => row.value)) + share);
  return [{ name: "checkpoint_overhead", value, unit: "x plain", goal: 1.15 }, ...code, ...handOvers];
}
