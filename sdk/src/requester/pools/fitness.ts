import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { PoolWorker } from "../../pools/workers.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import { ableWorkersOf, type Fitness, fitnessOf, type Needs } from "../plan/pool-workers.ts";
import type { JobView } from "../types/job-view.ts";

async function needsOf(job: JobView, signal: AbortSignal | undefined): Promise<Needs> {
  const traits = await job.traits({ signal });
  return {
    pool: decodeExtension(job.spec).pool,
    traits,
    memoryBytes: Number(job.spec.limits.pages) * WASM_PAGE_BYTES,
    signal,
  };
}

export const fitnessFor = async (job: JobView, signal: AbortSignal | undefined): Promise<Fitness> =>
  fitnessOf(job.client, await needsOf(job, signal));

export const ableWorkersFor = async (job: JobView, signal: AbortSignal | undefined): Promise<PoolWorker[]> =>
  ableWorkersOf(job.client, await needsOf(job, signal));
