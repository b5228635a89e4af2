import { join } from "node:path";
import { batchRange, describeError, type JobSpec } from "@conun/sdk";
import type { ContainerProgram, Executable, LoadOptions, Resources } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import type { ContainerCheck, Gpu } from "@conun/sdk/internal/node";
import { explainHostFailure } from "@conun/sdk/internal/node";
import { ContainerRuntime, findGpus, hostPlatform } from "@conun/sdk/node";
import {
  containerProgramId,
  containerTraits,
  decodeContainerProgram,
  isContainerProgram,
  type ProgramTraits,
} from "@conun/sdk/runtimes";
import { HostFailure } from "@conun/vm";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import { mountedFolders } from "../config/mounts.ts";
import { isCoordinator } from "../config/policy.ts";
import type { Config } from "../config/schema.ts";
import { workerError } from "../errors.ts";
import type { DirectoryWatch } from "../services/directory-watch.ts";
import type { ContainerStatus } from "../services/status/extension-status.ts";
import { backgroundThreadsOf } from "../strategy/background-checks.ts";
import {
  allowsContainers,
  type ContainerMachine,
  judgeContainerJob,
  judgeContainerNeeds,
  judgeContainerProgram,
  judgeScheduledUser,
} from "../strategy/container-policy.ts";
import { judgeLimits, judgeLists, type Policy, policyForTimed } from "../strategy/policy.ts";
import { type Refusal, refuse } from "../strategy/refusal.ts";
import type { Capacity } from "../strategy/resources.ts";
import type { JobView } from "../strategy/view.ts";
import { taskKey } from "./execute.ts";
import { capacityOfGpus, GpuWatch } from "./gpu-watch.ts";
import type { WorkerRuntime } from "./library.ts";
import { MountWatch } from "./mount-watch.ts";

const MIB = 2 ** 20;
/** A failed self-test is repeated for a container job after this time: the owner may have applied the fix. */
const RETEST_MS = 60_000;

/** Free space is published in such steps, rounded up, and at most so often: each change costs a transaction. */
const ROOM = { stepBytes: 5 * 2 ** 30, ms: 300_000 } as const;

type Failure = Extract<ContainerCheck, { readonly ok: false }>;

/** The GPUs that the owner offers. @throws ConunError `ARGUMENT_INVALID` */
async function offeredGpus({ containers: { gpus } }: Config): Promise<readonly Gpu[]> {
  const named = gpus
    .filter((gpu) => gpu !== "all")
    .map((gpu) => {
      if (typeof gpu === "string") return { device: gpu };
      return { device: gpu.device, model: gpu.model, memoryBytes: gpu.memory_mib * MIB };
    });
  if (!gpus.includes("all")) return findGpus(named);
  return findGpus([...(await findGpus()), ...named.filter(({ device }) => !device.startsWith("nvidia.com/"))]);
}

/** Opens Podman with the owner's settings and runs the self-test. The runtime is returned only if that passes. */
export async function openContainers(
  config: Config,
  stateDir: string,
): Promise<Failure | { readonly ok: true; readonly detail: string; readonly runtime: ContainerRuntime }> {
  const { containers, phones } = config;
  if (isCoordinator(config) || phones.enabled) {
    const fix = "Run containers on a worker of their own, without --fleet, --public and --phones.";
    return { ok: false, cause: "A worker that has a fleet or phones runs no containers.", fix };
  }
  try {
    const runtime = await ContainerRuntime.open({
      ...{ directory: join(stateDir, "containers"), podman: containers.podman, gpus: await offeredGpus(config) },
      ...{ maxImageBytes: containers.image_cache_gib * 1024 * MIB, cdiDirectories: containers.cdi_dirs },
      maxInputBytes: containers.input_cache_gib && Math.floor(containers.input_cache_gib * 1024 * MIB),
      maxMemoryBytes: containers.memory_mib * MIB,
      maxThreads: config.work.cores,
      mounts: mountedFolders(containers.mounts),
    });
    const check = await runtime.selfTest();
    if (check.ok) return { ...check, runtime };
    await runtime.close();
    return check;
  } catch (error) {
    if (error instanceof HostFailure) return explainHostFailure(error);
    const { message, hint } = describeError(error);
    return { ok: false, cause: message, fix: hint };
  }
}

interface ScheduledWork extends Pick<JobSpec, "limits"> {
  /** Those of the job's user. */
  readonly accounts: readonly string[];
  readonly program: Uint8Array;
  readonly threads: number;
  readonly gpus: number;
}

interface ContainersParts {
  readonly config: Config;
  readonly policy: Policy;
  readonly directory: () => Pick<DirectoryWatch, "current" | "refresh">;
  readonly dataDir: string;
  readonly log: Logger;
  readonly wake: () => void;
}

/** The container runtime behind the owner's settings: it takes a job only if that is allowed, fits, and the self-test passed. */
export class Containers extends Component<ContainersParts> implements WorkerRuntime {
  #runtime: ContainerRuntime | undefined;
  #gpus: GpuWatch | undefined;
  #mounts: MountWatch | undefined;
  #failure: Failure | undefined;
  #testing: Promise<void> | undefined;
  #testedAt = Number.NEGATIVE_INFINITY;
  #room: { readonly bytes: number; readonly at: number } | undefined;
  #isPaused = false;
  #pauses = 0;
  #isStopped = false;

  get capacity(): Capacity {
    const { containers, work } = this.parts.config;
    const gpus = capacityOfGpus(this.#runtime?.gpus);
    const backgroundThreads = this.#runtime?.canShareThreads ? backgroundThreadsOf(work.cores) : 0;
    return { threads: work.cores, backgroundThreads, memoryBytes: containers.memory_mib * MIB, ...gpus };
  }

  /** What new claims can count on: the capacity without GPUs that are broken or in use by other programs. */
  get available(): Capacity {
    return { ...this.capacity, ...capacityOfGpus(this.#gpus?.available) };
  }

  /** Why a job that was accepted cannot run now: its user is no longer allowed, or its GPUs or mounts are missing. */
  lateRefusalOf(spec: JobSpec, needs: Resources, { mounts }: ProgramTraits): Refusal | undefined {
    return this.#judge(spec) ?? this.#gpus?.refusalOf(needs) ?? this.#mounts?.refusalOf(mounts);
  }

  /** Undefined while containers are off. */
  get status(): ContainerStatus | undefined {
    if (this.#runtime !== undefined && this.#gpus !== undefined) {
      const { offered: gpus, nvidia, problems } = this.#gpus;
      const { threads, memoryBytes: memory } = this.capacity;
      const gpuProblems = problems.map(({ cause, fix = "" }) => `${cause} ${fix}`.trim());
      const { working: mounts = [], problems: mountProblems = [] } = this.#mounts ?? {};
      return {
        state: "ready",
        platform: hostPlatform() ?? "unknown",
        threads,
        memory,
        disk: Math.floor(this.parts.config.containers.max_disk_gib * 1024 * MIB),
        inputs: this.#roomForInputs(this.#runtime),
        gpus,
        ...(nvidia && { nvidia }),
        ...(problems.length > 0 && { gpuProblems }),
        ...(mounts.length > 0 && { mounts }),
        ...(mountProblems.length > 0 && { mountProblems }),
      };
    }
    if (this.#failure !== undefined)
      return { state: "unavailable", cause: this.#failure.cause, fix: this.#failure.fix };
    return this.#testing && { state: "testing" };
  }

  get cpuSeconds(): number {
    return this.#runtime?.cpuSeconds ?? 0;
  }

  /** Begins the self-test if containers are on. Only container jobs wait for it. */
  start(): void {
    if (allowsContainers(this.parts.config)) void this.#test();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#testing;
    await this.#gpus?.stop();
    await this.#mounts?.stop();
    await this.#runtime?.close();
  }

  pause(): void {
    this.#isPaused = true;
    if (this.#runtime === undefined) return;
    this.#pauses++;
    void this.#runtime.pause().finally(() => this.#pauses--);
  }

  /** Whether tasks are still saving before a pause. */
  get isPausing(): boolean {
    return this.#pauses > 0;
  }

  async askToSave(): Promise<void> {
    await this.#runtime?.askToSave();
  }

  resume(): void {
    this.#isPaused = false;
    void this.#runtime?.resume();
  }

  /** Whether a task of a batch could resume after a restart. */
  hasCheckpoint(job: Pick<JobView, "id" | "spec">, batch: bigint): boolean {
    const { spec } = job;
    const runtime = this.#runtime;
    if (runtime === undefined || this.#judge(spec) !== undefined) return false;
    const { firstTask, count } = batchRange(spec, batch);
    return Array.from({ length: count }, (_, i) => taskKey(job.id, firstTask + BigInt(i))).some((key) =>
      runtime.hasCheckpoint(key),
    );
  }

  accepts(program: Uint8Array): boolean {
    return isContainerProgram(program);
  }

  async refusalOf(spec: JobSpec, program: Uint8Array): Promise<Refusal | undefined> {
    const { config, directory } = this.parts;
    // The requester may have been invited a moment ago. Without an answer, a claim from before a restart must stay.
    if (config.containers.invited && this.#judge(spec) !== undefined && !(await directory().refresh())) {
      return refuse("containers-unavailable", "No validator says who is invited.");
    }
    const refusal = this.#judge(spec);
    if (refusal !== undefined) return refusal;
    await this.#test();
    return this.#judgeProgram(program, (decoded, machine) => judgeContainerProgram(spec, decoded, machine, this.parts));
  }

  /** As {@link refusalOf}, for a task of the lab's scheduler. */
  refusalOfScheduled({ accounts, program, threads, gpus, limits }: ScheduledWork): Refusal | undefined {
    const { config, directory, policy } = this.parts;
    const judge = (decoded: ContainerProgram, machine: ContainerMachine): Refusal | undefined => {
      const { resources } = containerTraits(decoded);
      if (resources.threads !== threads || resources.gpus !== gpus)
        return refuse("resources-lacking", "the scheduler has not reserved the program's threads or GPUs");
      return (
        judgeLists(accounts, containerProgramId(program), policy) ??
        judgeContainerNeeds({ limits }, decoded, machine, config) ??
        judgeLimits(limits, policyForTimed(policy, resources)) ??
        this.#gpus?.refusalOf(resources)
      );
    };
    return judgeScheduledUser(accounts, config, directory().current) ?? this.#judgeProgram(program, judge);
  }

  async load(program: Uint8Array, options: LoadOptions): Promise<Executable> {
    if (this.#runtime === undefined) throw workerError("HOST_FAILURE", "Containers are not available.");
    return this.#runtime.load(program, options);
  }

  #judgeProgram(
    program: Uint8Array,
    judge: (decoded: ContainerProgram, machine: ContainerMachine) => Refusal | undefined,
  ): Refusal | undefined {
    const { status } = this;
    if (status?.state !== "ready") {
      return refuse(
        "containers-unavailable",
        this.#failure ? `${this.#failure.cause} ${this.#failure.fix}` : "stopping",
      );
    }
    const machine = {
      ...this.capacity,
      platform: status.platform,
      nvidia: status.nvidia,
      inputs: this.#runtime?.maxInputBytes,
      hasRunOutOfDisk: this.#runtime?.hasRunOutOfDisk,
      freeBytes: this.#runtime?.availableBytes(),
    };
    const decoded = decodeContainerProgram(program);
    return judge(decoded, machine) ?? this.#mounts?.refusalOf(decoded.mounts);
  }

  #roomForInputs(runtime: ContainerRuntime): number {
    if (this.#room === undefined || steadyNow() >= this.#room.at + ROOM.ms) {
      const steps = Math.max(1, Math.ceil(runtime.availableBytes() / ROOM.stepBytes));
      this.#room = { bytes: Math.min(runtime.maxInputBytes, steps * ROOM.stepBytes), at: steadyNow() };
    }
    return this.#room.bytes;
  }

  #judge(spec: JobSpec): Refusal | undefined {
    const { config, directory } = this.parts;
    return judgeContainerJob(spec, config, config.containers.invited ? directory().current : undefined);
  }

  async #test(): Promise<void> {
    if (this.#runtime === undefined && !this.#isStopped && steadyNow() >= this.#testedAt + RETEST_MS) {
      this.#testing ??= this.#open();
    }
    await this.#testing;
  }

  async #open(): Promise<void> {
    const { config, dataDir, log, wake } = this.parts;
    const opened = await openContainers(config, dataDir);
    if (opened.ok) {
      const gpus = new GpuWatch({ runtime: opened.runtime, log, wake });
      await gpus.start();
      const names = Object.keys(mountedFolders(config.containers.mounts));
      this.#mounts = new MountWatch({ runtime: opened.runtime, names, log, wake });
      await this.#mounts.start();
      this.#gpus = gpus;
      this.#runtime = opened.runtime;
      if (this.#isPaused) this.pause();
      log.info(this.status, "containers are ready");
    } else if (opened.cause !== this.#failure?.cause) {
      log.warn({ cause: opened.cause, hint: opened.fix }, "container jobs are declined");
    }
    this.#failure = opened.ok ? undefined : opened;
    this.#testedAt = steadyNow();
    this.#testing = undefined;
    wake();
  }
}
