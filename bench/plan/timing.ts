import { availableParallelism } from "node:os";
import type { Job, NamedProgram, TaskResult } from "@conun/sdk";
import type { CheckProgress } from "@conun/sdk/internal";
import type { Conun } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { taskSeed } from "@conun/vm/internal";
import { loadProgram } from "../lib/loaded.ts";
import type { BenchContext } from "../lib/report.ts";

const HOUR = 3600;

/** A program and what its tasks read. */
export interface Work {
  readonly program: NamedProgram;
  readonly inputs: readonly string[];
}

/** Gives the seconds since now. */
function stopwatch(): () => number {
  const began = performance.now();
  return () => (performance.now() - began) / 1000;
}

/** A plain loop in a process on each core. Starting them and pinning the program is not counted. */
export async function atHome({ program, inputs }: Work, { signal }: BenchContext) {
  const cores = Math.min(availableParallelism(), inputs.length);
  await using loaded = await loadProgram(program.bytes, cores, signal);
  const regions = inputs.map((text, task) =>
    inputRegion({ stdin: Buffer.from(text), args: [program.name], seed: taskSeed(task) }),
  );
  const each = Math.ceil(regions.length / cores);
  const seconds = stopwatch();
  const parts = await Promise.all(
    Array.from({ length: cores }, (_, core) => loaded.run(regions.slice(core * each, (core + 1) * each))),
  );
  return { results: parts.flat(), seconds: seconds() };
}

/** What came of a job, with seconds since `map` was called. */
export interface Mapped {
  readonly job: Job;
  /** The last one of each task. */
  readonly results: readonly TaskResult[];
  readonly first: number;
  /** Until all results were here and checked. */
  readonly all: number;
  /** Until now. */
  readonly seconds: () => number;
}

/** Posts a job without any option, and takes its results as they come. */
export async function throughMarket(conun: Conun, work: Work, { log, signal }: BenchContext): Promise<Mapped> {
  const seconds = stopwatch();
  const job = await conun.map(work.program, work.inputs, { signal });
  const { batchSize, limits } = job.spec;
  const plan = `batches of ${batchSize}, ${limits.steps} steps`;
  log(`${work.program.name}: posted after ${seconds().toFixed(1)} s; ${plan}`);
  const complete = new AbortController();
  const onProgress = ({ isComplete }: CheckProgress) => isComplete && complete.abort();
  const waiting = { timeouts: { total: HOUR }, signal: AbortSignal.any([signal, complete.signal]) };
  const results: TaskResult[] = [];
  let first: number | undefined;
  try {
    for await (const result of job.results({ final: false, check: { onProgress }, ...waiting })) {
      first ??= seconds();
      results[result.index] = result;
    }
  } catch (error) {
    if (!complete.signal.aborted) throw error;
  }
  if (first === undefined || !complete.signal.aborted) throw new Error(`job ${job.id} ended without all results`);
  log(`${work.program.name}: all results after ${seconds().toFixed(1)} s`);
  return { job, results, first, all: seconds(), seconds };
}
