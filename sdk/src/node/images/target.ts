// What an image is built for by default: the machines of the job's pool.
import type { Client } from "../../client/client.ts";
import { networkPoolOf } from "../../extensions/client.ts";
import type { ContainerCapacity } from "../../pools/profile.ts";
import { getPoolWorkers } from "../../pools/workers.ts";
import type { MapOptions } from "../../requester/options.ts";
import { resourcesOf } from "../../runtimes/container-resources.ts";
import { makerOfOffered } from "../../runtimes/gpu-makers.ts";
import { cudaFor } from "./cuda.ts";
import { DEFAULT_PLATFORM, type ImagePlatform, type LocalImage, PLATFORMS } from "./image.ts";
import type { ContainerBuildOptions, ContainerOptions } from "./options.ts";
import { readImage } from "./read.ts";
import { referenceOf } from "./reference.ts";
import { pullImage } from "./registry.ts";

export interface Target {
  readonly platform?: ImagePlatform | undefined;
  /** The CUDA version that suits most of its machines with enough GPUs. */
  readonly cuda?: string | undefined;
  /** Set if those machines have GPUs that are not NVIDIA's. */
  readonly otherMakers?: readonly string[] | undefined;
}

export interface TargetedOptions extends ContainerBuildOptions {
  readonly target?: Target | undefined;
}

export const platformFor = ({ platform, target }: TargetedOptions): ImagePlatform =>
  platform ?? target?.platform ?? DEFAULT_PLATFORM;

/** Only machines that are large enough count. linux/amd64 has the most packages, so one such machine decides for it. */
export function targetOf(offers: readonly ContainerCapacity[], options: ContainerOptions, memoryBytes = 0): Target {
  const { threads, gpus, gpuMemoryBytes } = resourcesOf(options);
  const able = offers
    .filter((offer) => offer.threads >= threads && offer.memory >= memoryBytes)
    .filter((offer) => (options.mounts ?? []).every((name) => offer.mounts?.includes(name)))
    .filter((offer) => offer.gpus.filter(({ memory }) => memory >= gpuMemoryBytes).length >= gpus);
  const platformOf = (some: readonly ContainerCapacity[]): ImagePlatform | undefined =>
    PLATFORMS.find((one) => some.some((offer) => offer.platform === one));
  const platform = options.platform ?? platformOf(able) ?? platformOf(offers);
  const machines = gpus > 0 ? able.filter((offer) => offer.platform === platform) : [];
  const makers = new Set(machines.flatMap((offer) => offer.gpus.flatMap((gpu) => makerOfOffered(gpu, offer) ?? [])));
  makers.delete("NVIDIA");
  const cuda = cudaFor(machines.flatMap(({ nvidia }) => nvidia ?? []));
  return { platform, cuda, ...(makers.size > 0 && { otherMakers: [...makers].sort() }) };
}

/** @throws ConunError `POOL_UNKNOWN`, `POOLS_UNSUPPORTED`, `CHAIN_UNAVAILABLE` */
export async function poolTarget(client: Client, options: ContainerOptions & MapOptions): Promise<Target> {
  const { limits, signal } = options;
  const pool = options.pool ?? (await networkPoolOf(client, signal))?.id;
  if (pool === undefined) return {};
  const workers = await getPoolWorkers(client, { pool, signal });
  const offers = workers.flatMap(({ profile }) => profile.containers ?? []);
  return targetOf(offers, options, limits?.memoryBytes);
}

/** Of an image for several platforms, the target's. An image that lacks it is read as it is, and the plan says who can run it. */
export async function readTargetImage(place: string, options: TargetedOptions): Promise<LocalImage> {
  const reference = referenceOf(place);
  const path = reference === undefined ? place : await pullImage(reference, platformFor(options), options);
  const platform = options.platform ?? options.target?.platform;
  const reading = readImage(path, { ...options, platform });
  return platform === options.platform ? reading : reading.catch(() => readImage(path, options));
}
