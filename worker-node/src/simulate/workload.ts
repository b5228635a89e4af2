import { count, duration, roughCon } from "@conun/cli-kit/internal";
import type { Client } from "@conun/sdk";
import { reservedStake, type TypicalBatch } from "@conun/sdk/internal";
import { getTypicalBatch } from "@conun/sdk/internal/request";
import type { LoadedConfig } from "../config/load.ts";
import { isCoordinator } from "../config/policy.ts";
import { readStatus } from "../services/status/status-file.ts";

/** Public nodes can claim any number of threads, but an own thread checks the work of this many at most. */
const CHECKED_THREADS = 20;

/** What a worker's stake has to hold: default batches on its threads. */
export interface Workload {
  readonly batch: TypicalBatch;
  readonly cores: number;
  /** Those of a coordinator's nodes, as it last saw them; undefined for other workers. */
  readonly nodeThreads?: number | undefined;
}

export async function readWorkload(client: Client, loaded: LoadedConfig, signal: AbortSignal): Promise<Workload> {
  const { config, stateDir } = loaded;
  const { fleet, public: strangers } = readStatus(stateDir) ?? {};
  const hasNodes = isCoordinator(config) || (fleet ?? strangers?.live) !== undefined;
  const trusted = (fleet?.seats ?? []).reduce((sum, { cores }) => sum + cores, 0);
  const checkable = CHECKED_THREADS * (config.work.cores + trusted);
  const nodeThreads = trusted + Math.min(checkable, strangers?.live?.threads ?? 0);
  return {
    batch: await getTypicalBatch(client, signal),
    cores: config.work.cores,
    ...(hasNodes && { nodeThreads }),
  };
}

/** Wei of bonds that constant work reserves. */
export const reservedFor = ({ batch, cores, nodeThreads = 0 }: Workload): bigint =>
  reservedStake(batch, cores + nodeThreads, cores);

export function workloadText(workload: Workload): string {
  const { batch, cores, nodeThreads = 0 } = workload;
  const bond = `reserves ${roughCon(batch.bond, "up")} until ${duration(batch.windowSeconds)} after its result`;
  const all = `${count(cores + nodeThreads, "thread")} reserves ${roughCon(reservedFor(workload), "up")}`;
  return `A default batch ${bond}, so constant work on ${all}.`;
}
