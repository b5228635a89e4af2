import { duration } from "@conun/cli-kit/internal";
import type { Address, JobSpec } from "@conun/sdk";
import type { ContainerCapacity, ContainerProgram } from "@conun/sdk/internal";
import { cudaObstacle, describeOtherMaker } from "@conun/sdk/internal/node";
import type { Directory } from "@conun/sdk/internal/pools";
import { decodeExtension } from "@conun/sdk/protocol";
import { CONTAINER_STEPS_PER_SECOND, containerTraits } from "@conun/sdk/runtimes";
import type { Config } from "../config/schema.ts";
import { judgeSpec, type Policy, policyForTimed, restsOnPool } from "./policy.ts";
import { type Refusal, refuse } from "./refusal.ts";
import { type Capacity, gpusThatFit } from "./resources.ts";

const GIB = 2 ** 30;

/** Whether the owner has turned containers on. */
export const allowsContainers = ({ containers }: Pick<Config, "containers">): boolean =>
  containers.invited || (containers.pools.length > 0 && containers.requesters.length > 0);

/** Whether the owner trusts an account because its user has a valid invitation. */
export function trustsAsInvited(
  account: string,
  { containers }: Pick<Config, "containers">,
  directory: Directory | undefined,
): boolean {
  if (!containers.invited || directory === undefined) return false;
  const wanted = account.toLowerCase() as Address;
  return directory.users.some(({ state, accounts }) => state === "active" && accounts.includes(wanted));
}

/** Whether the owner lets this job run a container; undefined if so. */
export function judgeContainerJob(
  spec: JobSpec,
  { containers }: Pick<Config, "containers">,
  directory?: Directory,
): Refusal | undefined {
  if (!restsOnPool(spec)) return refuse("not-deterministic", "it needs a pool, one replica and no resolver");
  const { pool } = decodeExtension(spec);
  if (containers.pools.includes(pool) && containers.requesters.includes(spec.requester.toLowerCase())) return undefined;
  if (pool === directory?.pool?.id && trustsAsInvited(spec.requester, { containers }, directory)) return undefined;
  return refuse("containers-off", `pool ${pool}, requester ${spec.requester}`);
}

/** The same for a job of the lab's scheduler, which has admitted its user. @param accounts Those of that user. */
export function judgeScheduledUser(
  accounts: readonly string[],
  { containers }: Pick<Config, "containers">,
  directory: Directory | undefined,
): Refusal | undefined {
  const isListed = accounts.some((account) => containers.requesters.includes(account));
  if (containers.invited || (isListed && containers.pools.includes(directory?.pool?.id ?? 0))) return undefined;
  return refuse("containers-off", "this machine's owner does not allow this user's containers");
}

export interface ContainerMachine extends Capacity, Pick<ContainerCapacity, "platform" | "nvidia"> {
  readonly inputs?: number | undefined;
  readonly freeBytes?: number | undefined;
  readonly hasRunOutOfDisk?: boolean | undefined;
}

/** Whether this machine has what a container task asks for, and accepts its job's terms; undefined if so. */
export const judgeContainerProgram = (
  spec: JobSpec,
  program: ContainerProgram,
  machine: ContainerMachine,
  { config, policy }: { readonly config: Pick<Config, "containers">; readonly policy: Policy },
): Refusal | undefined =>
  judgeContainerNeeds(spec, program, machine, config) ??
  judgeSpec(spec, policyForTimed(policy, containerTraits(program).resources));

export function judgeContainerNeeds(
  spec: Pick<JobSpec, "limits">,
  program: ContainerProgram,
  machine: ContainerMachine,
  { containers }: Pick<Config, "containers">,
): Refusal | undefined {
  const { platform, threads, diskBytes, inputBytes, gpus, gpuMemoryBytes } = program;
  const seconds = Number(spec.limits.steps) / CONTAINER_STEPS_PER_SECOND;
  const { cuda, resources } = containerTraits(program);
  const fitting = gpusThatFit({ gpuMemoryBytes }, machine);
  const lacks = (detail: string): Refusal => refuse("resources-lacking", detail);
  if (platform !== machine.platform) return lacks(`the image is for ${platform}, this machine is ${machine.platform}`);
  if (threads > machine.threads) return lacks(`${threads} threads, work.cores is ${machine.threads}`);
  if (gpus > fitting) return lacks(`${gpus} GPUs of ${gib(gpuMemoryBytes)} or more, containers.gpus has ${fitting}`);
  if (gpus > gpusThatFit(resources, machine))
    return lacks(`this machine has ${describeOtherMaker(resources.gpuMaker, gpus)}`);
  const obstacle = cudaObstacle(cuda, machine.nvidia);
  if (obstacle !== undefined) return lacks(`this machine has ${obstacle}`);
  if (diskBytes > containers.max_disk_gib * GIB) {
    return lacks(`${gib(diskBytes)} of disk, containers.max_disk_gib is ${containers.max_disk_gib}`);
  }
  const { inputs = 0, freeBytes = Number.POSITIVE_INFINITY } = machine;
  if (inputBytes !== undefined && inputBytes > inputs)
    return lacks(`${gib(inputBytes)} of input files, containers.input_cache_gib is ${gib(inputs)}`);
  const mostBytes = (inputBytes ?? 0) + diskBytes;
  // Tasks rarely use their disk limit.
  const neededBytes = machine.hasRunOutOfDisk ? mostBytes : (inputBytes ?? 0);
  if (freeBytes < neededBytes) return refuse("disk-full", `a task needs up to ${gib(mostBytes)}`);
  if (seconds > containers.max_task_hours * 3600) {
    const detail = `a time limit of ${duration(seconds)}, containers.max_task_hours is ${containers.max_task_hours}`;
    return refuse("task-too-long", detail);
  }
  return undefined;
}

const gib = (bytes: number): string => `${Number((bytes / GIB).toFixed(1))} GiB`;
