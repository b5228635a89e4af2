import { setTimeout as sleep } from "node:timers/promises";
import { compileProgram, outputRoot, type ProgramId, pin, programId, Runner, type TaskLimits } from "@conun/vm";
import type { ExecutedTask, LoadedProgram, RunOptions } from "@conun/vm/internal/pool";
import type { SeatPool } from "../../worker-node/src/fleet/seat-tasks.ts";

/** Results by program, for all seats of this process: each is computed truly, once. */
const results = new Map<ProgramId, ExecutedTask>();
const loaded = new Map<string, LoadedProgram>();
const runner = new Runner();

/** When tasks began first, and how many are done. */
export interface Busy {
  firstAt: number | undefined;
  tasks: number;
}

/**
 * In place of a machine's own processes: a task takes its time without computing, and its result is the true one. For
 * programs that give the same for every input.
 *
 * @param isFaulty While it says so, the first byte of each output is changed.
 */
export function lightPool(taskSeconds: number, busy: Busy, isFaulty: () => boolean): SeatPool {
  const run = async (id: ProgramId, region: Uint8Array, limits: TaskLimits, { signal }: RunOptions = {}) => {
    busy.firstAt ??= Date.now();
    await sleep(taskSeconds * 1000, undefined, { signal });
    busy.tasks++;
    const right = results.get(id) ?? compute(id, region, limits);
    if (!isFaulty()) return right;
    const output = right.output.map((byte, i) => (i === 0 ? byte ^ 1 : byte));
    return { ...right, output, outputRoot: outputRoot(output) };
  };
  return {
    ...{ pids: [], run, pause: () => undefined, resume: () => undefined, unload: () => undefined },
    load: async (program) => loadOnce(program),
    runMany: (id, regions, limits, options) => Promise.all(regions.map((region) => run(id, region, limits, options))),
    start: async () => undefined,
    stop: async () => undefined,
  };
}

const modules = new Map<ProgramId, Uint8Array>();

function loadOnce(program: Uint8Array): LoadedProgram {
  const key = Buffer.from(program).toString("latin1");
  const known = loaded.get(key);
  if (known !== undefined) return known;
  const { module, info } = pin(program);
  const one = { programId: programId(module), module, info };
  modules.set(one.programId, module);
  loaded.set(key, one);
  return one;
}

function compute(id: ProgramId, region: Uint8Array, limits: TaskLimits): ExecutedTask {
  const result = runner.run(compileProgram(modules.get(id) as Uint8Array, id), region, limits);
  const whole = { ...result, outputRoot: outputRoot(result.output), outputLength: result.output.length };
  results.set(id, whole);
  return whole;
}
