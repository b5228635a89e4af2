import { getDirectory, isStoppedByAdministrator } from "@conun/sdk/internal/pools";
import { leasedBatches, type NetworkStatus, type QueuedJob, StatusReader } from "@conun/sdk/internal/status";
import { getUsage } from "@conun/sdk/members";
import type { UsageReport } from "@conun/sdk/protocol";
import { chainClient } from "./client.ts";
import { jobHandle } from "./job-handle.ts";
import { network } from "./network.ts";
import { type Query, useQuery } from "./query.ts";

const EVERY_MS = { status: 3_000, recent: 9_000, usage: 15_000 } as const;
const RECENT_JOBS = 8;

const readers = new WeakMap<object, StatusReader>();

async function statusReader(): Promise<StatusReader> {
  const client = await chainClient();
  const reader = readers.get(client) ?? new StatusReader(client, { storage: network().storage });
  readers.set(client, reader);
  return reader;
}

/** The machines and the queue, as `conun status` reads them. */
export const useStatus = (): Query<NetworkStatus> =>
  useQuery("status", async (signal) => (await statusReader()).read(signal), { every: EVERY_MS.status });

export const useRecentJobs = (): Query<readonly QueuedJob[]> =>
  useQuery("recent jobs", async (signal) => (await statusReader()).recent(RECENT_JOBS, signal), {
    every: EVERY_MS.recent,
  });

/** Whether the administrator has stopped a job, which then stays open on the chain. */
export function useIsStopped(id: string): boolean {
  const isStopped = async (signal: AbortSignal): Promise<boolean> =>
    isStoppedByAdministrator(await getDirectory(await chainClient(), { signal }), await jobHandle(id));
  return useQuery(`stopped ${id}`, isStopped, { every: EVERY_MS.recent }).known.value.data === true;
}

/** The batches that a trusted lab's workers run without a claim. @param id Undefined if there can be none. */
export function useLeased(id: string | undefined): readonly bigint[] | undefined {
  const read = async (signal: AbortSignal): Promise<readonly bigint[]> => {
    const job = await jobHandle(id as string);
    return leasedBatches(job.client, await job.state({ signal }), signal);
  };
  return useQuery(id && `leased ${id}`, read, { every: EVERY_MS.status }).known.value.data;
}

/** The reader's own usage, or everybody's for the administrator: of a month, or else of the current quota period. */
export function useUsage(month: string | undefined): Query<UsageReport> {
  const validators = network().rpc.map((url) => url.replace(/\/rpc$/, ""));
  return useQuery(`usage ${month}`, (signal) => getUsage(validators, { month, signal }), { every: EVERY_MS.usage });
}
