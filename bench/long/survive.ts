// A long simulation whose worker is killed twice, while no requester's process runs.
import { setTimeout as sleep } from "node:timers/promises";
import { buildProgram, type Conun } from "@conun/sdk/node";
import { resumable } from "@conun/vm";
import { round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { type Dev, withDev } from "../plan/network.ts";
import { observe, submitTask } from "./commands.ts";
import { nativeOutput, type Simulation } from "./simulations.ts";
import { timeTask } from "./timing.ts";
import { createWorker } from "./workers.ts";

const SAMPLE_EPOCHS = 10;
const KILLS = 2;
const POLL_MS = 10_000;

/** @param minutes The CPU time that the simulation is sized for. */
export async function survivalRows(simulation: Simulation, minutes: number, context: BenchContext): Promise<Row[]> {
  const { log, signal } = context;
  const { bytes } = await buildProgram(simulation.path);
  const sample = await timeTask(resumable(bytes), { stdin: `${SAMPLE_EPOCHS}` }, context);
  const samples = Math.ceil((60 * minutes) / sample.seconds);
  const epochs = samples * SAMPLE_EPOCHS;

  const interrupted = async (conun: Conun, { env }: Dev) => {
    await using stage = new AsyncDisposableStack();
    const workers = [await createWorker("first", env), await createWorker("second", env)];
    for (const worker of workers) stage.defer(() => worker.kill());
    const run = await observe(conun, await submitTask(simulation.path, `${epochs}`, env));
    log(`${simulation.name}: ${epochs} epochs as job ${run.id}`);
    await workers[0]?.start();
    const began = performance.now();
    let [kills, logged, elapsed] = [0, 0, 0];
    for (; ; await sleep(POLL_MS, undefined, { signal })) {
      const { status, tasks, segments, steps } = await run.state({ signal });
      if (status === "paused" || status === "cancelled") throw new Error(`the run is ${status}`);
      if (status === "finished") return { output: (await run.result(0, { signal }))?.text(), elapsed, segments, kills };
      if (tasks[0]?.status === "ended") continue;
      elapsed = (performance.now() - began) / 60_000;
      const share = Number(steps) / (samples * Number(sample.steps));
      if (segments > logged) log(`${elapsed.toFixed(1)} min: ${segments} segments, ${Math.round(100 * share)} %`);
      // One look after a segment has ended, the worker is at work on the next one. The other worker then takes over.
      else if (kills < KILLS && share > (kills + 1) / (KILLS + 1)) {
        await workers[kills % 2]?.kill();
        await workers[++kills % 2]?.start();
        log("killed the worker");
      }
      logged = segments;
    }
  };
  const { output, elapsed, segments, kills } = await withDev(0, interrupted, 0);
  if (kills < KILLS) throw new Error("the task ended before its worker was killed twice: raise --minutes");
  const expected = await nativeOutput(simulation, epochs, context);
  if (output !== expected) throw new Error("the output differs from that of the native run");
  const note = `sized for ${minutes} min of CPU time; ${segments} segments; the same ${expected.length} bytes as natively`;
  return [{ name: `survive_${simulation.name}_min`, value: round(elapsed), unit: "min", goal: null, note }];
}
