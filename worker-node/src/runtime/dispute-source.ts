import { type Client, cachedSource, getJobSpec, type JobId } from "@conun/sdk";
import type { DisputeSource, JobMaterial } from "@conun/sdk/internal";
import type { ProgramId } from "@conun/vm";
import type { Pool, TracedTask, TracePool } from "@conun/vm/internal/pool";
import type { MarketView } from "../chain/market-view.ts";
import { remembered } from "../remembered.ts";
import type { OwnResults } from "../store/own-results.ts";
import { poolExecute, taskOf, vmLimits } from "./execute.ts";
import type { JobLibrary } from "./library.ts";

export interface DisputeSourceParts {
  readonly client: Client;
  readonly market: Pick<MarketView, "job">;
  readonly library: Pick<JobLibrary, "hold" | "parts">;
  readonly results: Pick<OwnResults, "leaves">;
  readonly pool: Pool;
  readonly traces: TracePool;
  readonly maxTaskSeconds: number;
  readonly signal: AbortSignal;
}

/**
 * What a player of disputes needs, out of what this worker has: material of jobs as it was kept, or from storage; its own
 * results from the bundles it revealed; tasks run, and are replayed, in processes of their own.
 */
export function disputeSource(parts: DisputeSourceParts): DisputeSource {
  const { client, library, market, maxTaskSeconds, pool, results, traces } = parts;
  const execute = poolExecute(pool);
  /** A dispute runs many tasks, so the program that was used last stays loaded. */
  let last: Disposable | undefined;
  const loading = new Map<ProgramId, Promise<ProgramId>>();
  const load = async ({ program, spec }: JobMaterial): Promise<ProgramId> => {
    const id = spec.programId as ProgramId;
    const previous = last;
    last = library.hold(id);
    previous?.[Symbol.dispose]();
    if (pool.has(id)) return id;
    return remembered(loading, id, async () => (await pool.load(program)).programId).finally(() => loading.delete(id));
  };
  /** Of any job: one in view, or one that is read from the chain. */
  const materialOf = async (jobId: JobId): Promise<JobMaterial> => {
    const { signal } = parts;
    const { spec, hint } = market.job(jobId) ?? (await getJobSpec(client, { jobId, signal }));
    const { program, reader: inputs } = await library.parts({ id: jobId, spec, hint }, signal);
    return { spec, program, inputs };
  };
  return {
    ...cachedSource(materialOf),
    leaves: (ref) => results.leaves(ref),
    async run(material, { index, region: input }, { signal = parts.signal } = {}) {
      const job = { id: "", spec: material.spec };
      const own = { index: BigInt(index), input, timeoutSeconds: maxTaskSeconds, urgent: true };
      using _hold = library.hold(material.spec.programId);
      const task = taskOf(job, await load(material), own);
      return await execute(task, signal);
    },
    cores: traces.size,
    trace: async (material, { region }, options) => traces.trace(tracedTask(material, region), options),
  };
}

export function tracedTask({ program, spec }: JobMaterial, region: Uint8Array): TracedTask {
  return { program, programId: spec.programId as ProgramId, region, limits: vmLimits(spec.limits) };
}
