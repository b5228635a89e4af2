import type { Address } from "@conun/sdk";
import type { Policy } from "../strategy/policy.ts";
import type { Config } from "./schema.ts";

/**
 * The part of the configuration that decides which jobs are taken.
 *
 * @param resolvers Contracts that may judge results.
 */
export function policyOf(config: Config, resolvers: readonly Address[] = []): Policy {
  const { accept, containers, price, refuse, stake, work } = config;
  return {
    minPerHour: price.per_hour,
    minPerBillionSteps: price.per_billion_steps,
    minPerTask: price.per_task,
    maxTaskSeconds: work.max_task_seconds,
    maxMemoryBytes: work.maxMemoryBytes,
    maxOutputBytes: work.maxOutputBytes,
    segments: { maxTaskSeconds: work.max_segment_seconds, maxOutputBytes: work.maxCheckpointBytes },
    timed: { minPerGpuHour: price.per_gpu_hour, maxMemoryBytes: containers.memory_mib * 2 ** 20 },
    quorumPools: [...accept.pools, ...containers.pools],
    poolManagers: accept.pool_managers ?? [],
    maxBatchOutputBytes: work.maxBatchOutputBytes,
    maxBondPerBatch: stake.max_per_batch,
    withoutSpare: accept.without_spare,
    resolvers: resolvers.map((resolver) => resolver.toLowerCase()),
    maxWindowSeconds: accept.max_window_hours * 3600,
    acceptRequesters: accept.requesters,
    acceptPrograms: accept.programs,
    refuseRequesters: refuse.requesters,
    refusePrograms: refuse.programs,
  };
}

/** Whether other machines compute for the worker, in a private or a public fleet. */
export const isCoordinator = (config: Config): boolean => config.fleet.enabled || config.public?.enabled === true;

/** Bytes of snapshots that the replays for games keep together. */
export function snapshotBytes({ work }: Config): number {
  return 2 * work.maxMemoryBytes;
}
