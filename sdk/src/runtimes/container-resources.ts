// The resources that a container program asks for: their defaults, and how they are changed.
import { failure } from "../errors/failure.ts";
import {
  type ContainerProgram,
  DEFAULT_DISK_BYTES,
  decodeContainerProgram,
  encodeContainerProgram,
  RESOURCE_RANGES,
} from "./container-program.ts";
import { MOUNT_NAME } from "./mount-name.ts";

/** Threads count as processes, and libraries start several pools of them. */
const defaultProcesses = (threads: number): number => 256 + 16 * threads;

/** `gpuMemory` and `disk` are in bytes. */
type ResourceOptions = {
  readonly [Name in "threads" | "processes" | "gpus" | "gpuMemory" | "disk"]?: number | undefined;
} & { readonly mounts?: readonly string[] | undefined };

/** @throws ConunError `ARGUMENT_INVALID` */
export function resourcesOf(
  options: ResourceOptions,
): Pick<ContainerProgram, "threads" | "processes" | "diskBytes" | "gpus" | "gpuMemoryBytes" | "mounts"> {
  const { threads = 1, gpuMemory = 0, gpus = gpuMemory > 0 ? 1 : 0, disk = DEFAULT_DISK_BYTES } = options;
  const { processes = defaultProcesses(threads) } = options;
  for (const [name, value, [least, most]] of [
    ["threads", threads, RESOURCE_RANGES.threads],
    ["processes", processes, RESOURCE_RANGES.processes],
    ["gpus", gpus, RESOURCE_RANGES.gpus],
    ["gpuMemory", gpuMemory, gpus === 0 ? [0, 0] : RESOURCE_RANGES.gpuMemoryBytes],
    ["disk", disk, RESOURCE_RANGES.diskBytes],
  ] as const) {
    if (Number.isInteger(value) && value >= least && value <= most) continue;
    const message = `${name}: ${value} is not a whole number from ${least} to ${most}.`;
    throw failure("ARGUMENT_INVALID", message, { hint: "Correct it." });
  }
  const { mounts = [] } = options;
  if (!Array.isArray(mounts) || !mounts.every((name) => MOUNT_NAME.test(name)))
    throw failure("ARGUMENT_INVALID", `mounts: ${JSON.stringify(mounts)} is not a list of names such as ["genomes"].`);
  return {
    threads,
    processes,
    diskBytes: disk,
    gpus,
    gpuMemoryBytes: gpuMemory,
    ...(mounts.length > 0 && { mounts: [...new Set(mounts)].sort() }),
  };
}

/**
 * A container program with the same image and command, and other resources. Those that are not given stay, except that a default
 * process limit follows `threads`, `gpuMemory` implies a GPU, and `gpus: 0` drops the GPU memory. Mounts are added.
 *
 * @throws ConunError `ARGUMENT_INVALID`, `PROGRAM_REFUSED`.
 */
export function withResources(bytes: Uint8Array, changes: ResourceOptions): Uint8Array {
  const old = decodeContainerProgram(bytes);
  const resources = resourcesOf({
    threads: changes.threads ?? old.threads,
    processes: changes.processes ?? (old.processes === defaultProcesses(old.threads) ? undefined : old.processes),
    gpus: changes.gpus ?? (old.gpus || undefined),
    gpuMemory: changes.gpuMemory ?? (changes.gpus === 0 ? 0 : old.gpuMemoryBytes),
    disk: changes.disk ?? old.diskBytes,
    mounts: [...(old.mounts ?? []), ...(changes.mounts ?? [])],
  });
  return encodeContainerProgram({ ...old, ...resources });
}
