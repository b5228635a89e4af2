/** Which workers of a pool can run a job, by the profiles that they have published. */

import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { lab } from "../../extensions/requester.ts";
import type { ContainerCapacity } from "../../pools/profile.ts";
import { getPoolMembers } from "../../pools/read.ts";
import { getPoolWorkers, type PoolWorker } from "../../pools/workers.ts";
import type { Address } from "../../protocol/primitives.ts";
import { cudaObstacle } from "../../runtimes/cuda.ts";
import { describeOtherMaker, makerOfOffered, suits } from "../../runtimes/gpu-makers.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";

export interface Needs {
  readonly pool: number;
  readonly traits: ProgramTraits;
  readonly memoryBytes: number;
  readonly exclude?: readonly Address[] | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface Fitness {
  /** Members with a worker that can run the job. */
  readonly owners: readonly Address[];
  /** Why the other workers cannot, with a count for each reason; empty if all can. */
  readonly reasons: string;
}

export const size = (bytes: number): string =>
  bytes < 2 ** 30 ? `${Math.ceil(bytes / 2 ** 20)} MiB` : `${Number((bytes / 2 ** 30).toFixed(1))} GiB`;

function obstaclesOf(offer: ContainerCapacity | undefined, { traits, memoryBytes }: Needs): string[] {
  if (offer === undefined) return ["containers off or broken"];
  const { threads, gpus, gpuMemoryBytes, gpuMaker } = traits.resources;
  const { diskBytes = 0, inputBytes = 0 } = traits;
  const usable = offer.gpus.filter((gpu) => suits(makerOfOffered(gpu, offer), gpuMaker));
  const fitting = usable.filter(({ memory }) => memory >= gpuMemoryBytes).length;
  const cards = gpus === 1 ? "no GPU" : `fewer than ${gpus} GPUs`;
  return [
    offer.platform !== traits.platform && `a platform other than ${traits.platform}`,
    offer.threads < threads && `fewer than ${threads} threads`,
    offer.memory < memoryBytes && `less than ${size(memoryBytes)} of memory`,
    offer.gpus.length < gpus && cards,
    offer.gpus.length >= gpus && usable.length < gpus && describeOtherMaker(gpuMaker, gpus),
    usable.length >= gpus && fitting < gpus && `${cards} of ${size(gpuMemoryBytes)}`,
    offer.disk < diskBytes && `less than ${size(diskBytes)} of disk for a task (containers.max_disk_gib)`,
    offer.inputs < inputBytes &&
      `no room for a task's ${size(inputBytes)} of input files (free space, or containers.input_cache_gib)`,
    cudaObstacle(traits.cuda, offer.nvidia),
    ...(traits.mounts ?? []).map((name) => !offer.mounts?.includes(name) && `no mount ${name}`),
  ].filter((reason) => typeof reason === "string");
}

/** @throws ConunError `POOL_UNKNOWN`, `CHAIN_UNAVAILABLE` */
export async function fitnessOf(client: Client, needs: Needs): Promise<Fitness> {
  const { pool, traits, exclude = [], signal } = needs;
  const excluded = new Set(exclude.map((owner) => owner.toLowerCase()));
  const [all, published] = await Promise.all([
    getPoolMembers(client, { pool, signal }),
    traits.platform === undefined ? [] : getPoolWorkers(client, { pool, signal }),
  ]);
  const members = all.filter((owner) => !excluded.has(owner.toLowerCase()));
  if (members.length === 0)
    return { owners: [], reasons: all.length === 0 ? "it has no members" : "all its members are excluded" };
  // A program for every platform runs on every worker, with or without a profile.
  if (traits.platform === undefined) return { owners: members, reasons: "" };
  const workers = published.filter(({ owner }) => members.includes(owner));
  const judged = workers.map(({ owner, profile }) => ({ owner, obstacles: obstaclesOf(profile.containers, needs) }));
  const counted = (count: number, what: string): string => `${count} ${what}${count === 1 ? " has" : "s have"}`;
  const byReason = Map.groupBy(
    judged.flatMap(({ obstacles }) => obstacles),
    (reason) => reason,
  );
  const reasons = [...byReason].map(([reason, { length }]) => `${counted(length, "worker")} ${reason}`);
  const silent = members.filter((member) => !workers.some(({ owner }) => owner === member)).length;
  if (silent > 0) reasons.push(`${counted(silent, "member")} no worker that has published a profile`);
  const able = judged.filter(({ obstacles }) => obstacles.length === 0);
  return { owners: [...new Set(able.map(({ owner }) => owner))], reasons: reasons.join(", ") };
}

/** The workers whose profiles fit a container job or a private one. */
export async function ableWorkersOf(client: Client, needs: Omit<Needs, "exclude">): Promise<PoolWorker[]> {
  const { pool, traits, signal } = needs;
  const workers = await getPoolWorkers(client, { pool, signal });
  if (traits.platform === undefined) return workers;
  return workers.filter(({ profile }) => obstaclesOf(profile.containers, needs).length === 0);
}

const describeUnfit = (pool: string, { reasons }: Fitness): string =>
  `No worker of pool ${pool} can run this job: ${reasons}.`;

const PROFILE_WAIT = { tries: 60, ms: 1_000 } as const;

/** The first job of a new network may come while its machines still test their containers. */
async function untilFirstProfile(client: Client, pool: number, signal?: AbortSignal): Promise<void> {
  if ((await getPoolMembers(client, { pool, signal })).length === 0) return;
  for (let tries = 0; tries < PROFILE_WAIT.tries; tries++) {
    if ((await getPoolWorkers(client, { pool, signal })).length > 0) return;
    await sleep(PROFILE_WAIT.ms, signal);
  }
}

/**
 * @param awaitsProfile Whether to wait while no member has published a profile.
 * @returns The number of members that can run the job.
 * @throws ConunError `POOL_UNFIT` if there is none.
 */
export async function requireAbleWorker(client: Client, needs: Needs, awaitsProfile: boolean): Promise<number> {
  // Only a container job's fitness shows whether there is a profile.
  const known = needs.traits.platform === undefined ? undefined : await fitnessOf(client, needs);
  const waits = awaitsProfile && !known?.owners.length;
  if (waits) await untilFirstProfile(client, needs.pool, needs.signal);
  const fitness = known === undefined || waits ? await fitnessOf(client, needs) : known;
  if (fitness.owners.length > 0) return fitness.owners.length;
  const names = await lab.names(client, needs.signal);
  throw failure("POOL_UNFIT", describeUnfit(names.pool(needs.pool), fitness), { details: { pool: needs.pool } });
}
