import type { UsageReport } from "@conun/sdk/internal";
import { type NetworkStatus, type QueuedJob, StatusReader } from "@conun/sdk/internal/status";
import { getUsage } from "@conun/sdk/members";
import { chainClient } from "./client.ts";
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

/** The reader's own usage, or everybody's for the administrator: of a month, or else of the current quota period. */
export function useUsage(month: string | undefined): Query<UsageReport> {
  const validators = network().rpc.map((url) => url.replace(/\/rpc$/, ""));
  return useQuery(`usage ${month}`, (signal) => getUsage(validators, { month, signal }), { every: EVERY_MS.usage });
}
