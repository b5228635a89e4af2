import type { JobSpec } from "@conun/sdk";
import type { Resources } from "@conun/sdk/internal";
import { suits } from "@conun/sdk/internal/node";
import type { ProgramTraits } from "@conun/sdk/runtimes";
import { WASM_PAGE_BYTES } from "@conun/vm/internal";

/** An amount of the resources that tasks occupy. */
export interface Usage {
  readonly threads: number;
  readonly memoryBytes: number;
  readonly gpus: number;
  /** Of the threads, those of background checks. They may exceed the capacity, and then slow all containers down. */
  readonly backgroundThreads?: number;
  /** Of the threads, those of tasks that reserve nothing. These cannot be slowed down. */
  readonly unreservedThreads?: number;
}

/** What one task reserves for as long as it runs. */
export interface Needs extends Usage, Resources {}

/** What a machine offers. Its threads are shared with tasks that reserve nothing; its memory is not. */
export interface Capacity {
  readonly threads: number;
  readonly memoryBytes: number;
  /** The memory of each GPU. */
  readonly gpuMemoryBytes: readonly number[];
  /** The maker of each GPU, in the same order, where it is known. */
  readonly gpuMakers?: readonly (string | undefined)[];
  /** The most threads of background checks. */
  readonly backgroundThreads?: number;
}

export const NO_USAGE: Usage = { threads: 0, memoryBytes: 0, gpus: 0 };

/** Tasks that are billed by time reserve their resources. The others take one thread whenever one is free: undefined. */
export function needsOf({ limits }: Pick<JobSpec, "limits">, traits: ProgramTraits): Needs | undefined {
  if (traits.stepsPerSecond === undefined) return undefined;
  return { ...traits.resources, memoryBytes: Number(limits.pages) * WASM_PAGE_BYTES };
}

export function addUsage(usage: Usage, more: Usage, times = 1): Usage {
  return {
    threads: usage.threads + times * more.threads,
    memoryBytes: usage.memoryBytes + times * more.memoryBytes,
    gpus: usage.gpus + times * more.gpus,
    backgroundThreads: (usage.backgroundThreads ?? 0) + times * (more.backgroundThreads ?? 0),
    unreservedThreads: (usage.unreservedThreads ?? 0) + times * (more.unreservedThreads ?? 0),
  };
}

export const unreservedUsage = (threads: number): Usage => ({ ...NO_USAGE, threads, unreservedThreads: threads });

function freeThreadsFor(needs: Needs, capacity: Capacity, used: Usage): number {
  const { threads, backgroundThreads = 0, unreservedThreads = 0 } = used;
  const own = needs.backgroundThreads
    ? (capacity.backgroundThreads ?? 0) - backgroundThreads
    : capacity.threads - (threads - backgroundThreads);
  return unreservedThreads > 0 ? Math.min(own, capacity.threads - threads) : own;
}

/** How many of a machine's GPUs a task could use. */
export const gpusThatFit = (
  needs: Omit<Resources, "threads" | "gpus">,
  capacity: Pick<Capacity, "gpuMemoryBytes" | "gpuMakers">,
): number =>
  capacity.gpuMemoryBytes.filter(
    (bytes, at) => bytes >= needs.gpuMemoryBytes && suits(capacity.gpuMakers?.[at], needs.gpuMaker),
  ).length;

/** How many such tasks can start beside what is in use. Any GPU in use is assumed to be one that they could have had. */
export function tasksThatFit(needs: Needs, capacity: Capacity, used: Usage = NO_USAGE): number {
  const gpus = gpusThatFit(needs, capacity);
  const fitting = Math.min(
    freeThreadsFor(needs, capacity, used) / needs.threads,
    (capacity.memoryBytes - used.memoryBytes) / Math.max(1, needs.memoryBytes),
    needs.gpus === 0 ? Number.POSITIVE_INFINITY : (gpus - used.gpus) / needs.gpus,
  );
  return Math.max(0, Math.floor(fitting));
}

/** The largest part of any of a machine's resources that a usage takes, expressed in the machine's threads. */
export function dominantThreads({ threads, memoryBytes, gpus }: Usage, capacity: Capacity): number {
  const memoryPart = memoryBytes / Math.max(1, capacity.memoryBytes);
  const gpuPart = gpus / Math.max(1, capacity.gpuMemoryBytes.length);
  return Math.max(threads, capacity.threads * Math.max(memoryPart, gpuPart));
}
