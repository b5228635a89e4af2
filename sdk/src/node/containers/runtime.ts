import { createHash, randomUUID } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { HostFailure } from "@conun/vm";
import { abortable, sleep } from "../../abort.ts";
import { describeError } from "../../errors/describe.ts";
import { failure } from "../../errors/failure.ts";
import { hasStoredOutput } from "../../files/stored-output.ts";
import {
  type ContainerProgram,
  containerProgramId,
  containerTraits,
  decodeContainerProgram,
  isContainerProgram,
} from "../../runtimes/container-program.ts";
import type { Executable, Executed, Execution, LoadOptions, Resources, Runtime } from "../../runtimes/runtime.ts";
import { identifyingForm } from "../../storage/codec/earlier-versions.ts";
import { touch } from "../last-use.ts";
import { Admission } from "./admission.ts";
import { TaskCheckpoint } from "./checkpoints/task-checkpoint.ts";
import { Container, type Finished } from "./container.ts";
import { CrunLauncher } from "./crun-launcher.ts";
import { checkpointName, createDirectory, fetchResuming, hasCheckpoint, sweep } from "./directory.ts";
import { DiskFull, MIN_FREE_BYTES } from "./disk-watch.ts";
import { type Ending, INTERRUPTED, isSignalCode } from "./ending.ts";
import { GpuHealth, type GpuProblem } from "./gpu-health.ts";
import { chooseGpus, type Gpu } from "./gpus.ts";
import { hostPlatform } from "./host.ts";
import { hostImage } from "./host-image.ts";
import { type Allocation, IdleContainers, reservedBytes } from "./idle-containers.ts";
import { type HeldImage, ImageStore } from "./image-store.ts";
import { InputCache } from "./input-cache.ts";
import type { LaunchSpec } from "./launch.ts";
import { Mounts } from "./mounts.ts";
import { ownedName } from "./owned-names.ts";
import { Podman, type PodmanOptions } from "./podman.ts";
import { podmanLaunch } from "./podman-launch.ts";
import type { ContainerSpec } from "./run-arguments.ts";
import {
  type ContainerCheck,
  crunProblem,
  failedCheck,
  type Probe,
  requireReadable,
  selfTest,
  tryGpu,
} from "./self-test.ts";
import { findSentFiles, SENT_VARIABLE, type SentFiles } from "./sent-files.ts";
import { KILLED } from "./task-channel.ts";
import { taskResult, unstartedResult } from "./task-result.ts";
import type { TaskSpec } from "./task-spec.ts";
import { commandOf, taskSpec } from "./task-spec.ts";
import type { TransferringTask } from "./task-transfers.ts";
import { fetchInputs } from "./task-transfers.ts";

const DEFAULT_IMAGE_BYTES = 20 * 2 ** 30;
const DEFAULT_INPUT_BYTES = 50 * 2 ** 30;
const SWEEP_MS = 3_600_000;
const REMOVAL_RETRY_MS = { first: 500, last: 300_000 };
/** A task that is ended from outside so often is left to another machine. */
const MAX_SIGNALS = 5;
/** At a logout or shutdown no container can start, and this process is about to be stopped too. */
const AFTER_SIGNAL_MS = 3000;
/** How long a program may take to save before a planned move. */
const SAVE_MS = 30_000;
const RESTART_NOTE = Buffer.from("\nconun: the task starts again in a new container.\n");

export interface ContainerRuntimeOptions extends PodmanOptions {
  /** The most disk space that unpacked images keep. Default: 20 GiB. */
  readonly maxImageBytes?: number | undefined;
  /** The most disk space that input files keep, and so the most that one task can have. Default: 50 GiB. */
  readonly maxInputBytes?: number | undefined;
  /** The GPUs that tasks may use, from `findGpus`. Default: none. */
  readonly gpus?: readonly Gpu[] | undefined;
  /** The folders that tasks may read below /mnt, by name. Default: none. */
  readonly mounts?: Readonly<Record<string, string>> | undefined;
  /** A new container evicts idle ones until the memory limits of all fit in this. Default: 0, which evicts them all. */
  readonly maxMemoryBytes?: number | undefined;
  /** @internal While running tasks have more threads together, all are slowed down evenly to this many. Default: no limit. */
  readonly maxThreads?: number | undefined;
}

/** Runs container programs with Podman: docs/design/containers.md. The caller schedules threads and memory. */
export class ContainerRuntime implements Runtime {
  readonly gpus: readonly Gpu[];
  /** @internal Whether the latest task to end found the machine's disk full. */
  hasRunOutOfDisk = false;
  readonly #directory: string;
  readonly #podman: Podman;
  readonly #images: ImageStore;
  readonly #inputs: InputCache;
  readonly #admission: Admission;
  readonly #gpuHealth: GpuHealth;
  readonly #mounts: Mounts;
  /** The containers of tasks, and whether each has a GPU. */
  readonly #running = new Map<Container, boolean>();
  readonly #idle = new IdleContainers((allocation) => this.#remove(allocation));
  readonly #maxMemoryBytes: number;
  readonly #maxThreads: number;
  readonly #checkpoints = new Set<string>();
  /** What {@link close} waits for. */
  readonly #pending = new Set<Promise<unknown>>();
  readonly #closing = new AbortController();
  /** Tasks often share a signal, and combining one takes long. */
  readonly #combined = new WeakMap<AbortSignal, AbortSignal>();
  readonly #sweeper: NodeJS.Timeout;
  /** Set once the self-test has passed with it. */
  #launcher: CrunLauncher | undefined;
  #endedCpuSeconds = 0;

  private constructor(directory: string, podman: Podman, options: ContainerRuntimeOptions) {
    this.gpus = options.gpus ?? [];
    this.#directory = directory;
    this.#podman = podman;
    this.#images = new ImageStore(podman, directory, options.maxImageBytes ?? DEFAULT_IMAGE_BYTES, () =>
      this.#idle.evict(),
    );
    this.#inputs = new InputCache(join(directory, "inputs"), options.maxInputBytes ?? DEFAULT_INPUT_BYTES);
    this.#maxMemoryBytes = options.maxMemoryBytes ?? 0;
    this.#maxThreads = options.maxThreads ?? Number.POSITIVE_INFINITY;
    this.#admission = new Admission(this.gpus);
    this.#gpuHealth = new GpuHealth(this.gpus, (gpu) => this.tryGpu(gpu));
    this.#mounts = new Mounts(options.mounts ?? {}, directory, (name, mounted) =>
      requireReadable(name, mounted, this.#probe),
    );
    const renewAndSweep = () => Promise.all([...this.#checkpoints].map(touch)).then(() => sweep(directory, podman));
    this.#sweeper = setInterval(() => this.#track(renewAndSweep()), SWEEP_MS).unref();
  }

  /** Also removes what killed processes have left. It does not run the {@link selfTest}. @throws HostFailure */
  static async open(options: ContainerRuntimeOptions): Promise<ContainerRuntime> {
    try {
      const directory = await createDirectory(options.directory);
      const podman = await Podman.open({ ...options, directory });
      await sweep(directory, podman);
      return new ContainerRuntime(directory, podman, options);
    } catch (error) {
      throw asHostFailure(error);
    }
  }

  /** The processor time that all tasks have used so far. */
  get cpuSeconds(): number {
    const containers = [...this.#running.keys(), ...this.#idle.containers];
    return containers.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, this.#endedCpuSeconds);
  }

  /** @internal */
  get maxInputBytes(): number {
    return this.#inputs.maxBytes;
  }

  /** @internal Whether `maxThreads` is certain to hold: crun has set limits with no more rights than this process has. */
  get canShareThreads(): boolean {
    return this.#launcher !== undefined;
  }

  /** @internal The disk space that a task and its input files could have now. */
  availableBytes(): number {
    return this.#inputs.availableBytes() - MIN_FREE_BYTES;
  }

  /** Whether the task with this key has saved anything in /checkpoint. */
  hasCheckpoint(key: string): boolean {
    return hasCheckpoint(this.#directory, key);
  }

  accepts(program: Uint8Array): boolean {
    return isContainerProgram(program);
  }

  /** @throws ConunError `PROGRAM_REFUSED`, `IMAGE_INVALID`; StorageError; HostFailure; the signal's reason. */
  async load(bytes: Uint8Array, options: LoadOptions): Promise<Executable> {
    const program = decodeContainerProgram(bytes);
    const [id, traits] = [containerProgramId(bytes), containerTraits(program)];
    if (program.platform !== hostPlatform()) {
      throw new HostFailure(
        "host-broken",
        `The image is for ${program.platform}, and this machine is ${hostPlatform()}.`,
      );
    }
    if (chooseGpus(this.gpus, traits.resources) === undefined) {
      const memory = `${Math.ceil(program.gpuMemoryBytes / 2 ** 20)} MiB`;
      throw new HostFailure("host-broken", `This machine does not offer ${program.gpus} GPU(s) of at least ${memory}.`);
    }
    const { mounts = [] } = program;
    await this.#track(this.#mounts.find(mounts));
    const signal = this.#orClosing(options.signal);
    signal.throwIfAborted();
    const fetching = { ...options, signal };
    const image = await this.#track(
      this.#images.acquire(
        {
          ...program,
          onImage: options.onImage,
          onImageMissing: options.onImageMissing,
          fetch: (blob, file) => fetchResuming(this.#directory, blob, file, fetching),
        },
        signal,
      ),
    ).catch((error) => Promise.reject(signal.aborted ? signal.reason : asHostFailure(error)));
    if (commandOf(program, image).length === 0) {
      await image.release();
      throw failure("PROGRAM_REFUSED", "The image has no command.", { hint: "Give the job a command." });
    }
    const sent = await this.#sentFilesOf(image);
    // A container may remember mounted data, which can change between jobs.
    const sharedWith = mounts.length === 0 ? options.requester : undefined;
    const scope = `${id} ${sharedWith ?? randomUUID()}`;
    const execute = async (task: Execution): Promise<Executed> => {
      let spec: TaskSpec;
      try {
        spec = taskSpec(program, image, task, { sent, storesFiles: options.storesFiles });
      } catch (error) {
        return unstartedResult((error as Error).message, task);
      }
      const checkpoint =
        task.key === undefined ? undefined : join(this.#directory, "checkpoints", checkpointName(task.key, id));
      const { storage, providers, requester = "" } = options;
      const { diskBytes, config } = program;
      const signal = this.#orClosing(task.signal);
      const request = { storage, providers, requester, diskBytes, signal, enclosedFiles: task.enclosedFiles };
      if (spec.files === undefined) await this.#inputs.makeRoom(diskBytes);
      using inputs = spec.files && (await fetchInputs(this.#inputs, spec.files, request, task));
      const transferring = { ...task, signal, secret: config.key };
      // Mounted data can change between jobs.
      const name = () => copyName(program, task, mounts.length === 0 ? undefined : task.key);
      const { key = "", checkpoints: store, onLog } = task;
      const saving = (folder: string): TaskCheckpoint =>
        new TaskCheckpoint({ folder, key, name, secret: config.key, diskBytes, store, onLog, signal });
      return await this.#mounts.during(mounts, (mounted, state) =>
        this.#run(
          { ...spec, ...inputs?.spec, checkpoint, mounted },
          traits.resources,
          scope + state,
          transferring,
          saving,
        ),
      );
    };
    const run = (task: Execution): Promise<Executed> =>
      this.#track(execute(task)).catch((error) => Promise.reject(asHostFailure(error)));
    const dispose = (): void => {
      if (sharedWith === undefined) void this.#idle.evict((one) => one.scope.startsWith(scope));
      void this.#track(image.release());
    };
    return { id, traits, storesFiles: options.storesFiles, run, [Symbol.dispose]: dispose };
  }

  /** Freezes running tasks and holds new ones back. A task with a GPU is ended, to free its memory, and runs again later. */
  async pause(): Promise<void> {
    this.#admission.setPaused(true);
    const holdAfterSave = async (container: Container, hasGpu: boolean): Promise<void> => {
      await askToSave(container);
      if (this.#admission.isPaused && this.#running.has(container)) await hold(container, hasGpu);
    };
    await Promise.all([
      this.#idle.evict(hasGpus),
      ...this.#idle.containers.map((container) => container.freeze()),
      ...[...this.#running].map(([container, hasGpu]) => holdAfterSave(container, hasGpu)),
    ]);
  }

  /** @internal Gives the programs that want it a signal and time to save. */
  async askToSave(): Promise<void> {
    await Promise.all([...this.#running.keys()].map(askToSave));
  }

  async resume(): Promise<void> {
    this.#admission.setPaused(false);
    await Promise.all([...this.#running.keys()].map((container) => container.setPaused(false)));
  }

  /**
   * Observes the memory limit, the process limit, the missing network and a pause in real containers. If crun alone passes too,
   * later tasks start without Podman, which is much faster.
   */
  selfTest(): Promise<ContainerCheck> {
    return this.#track(this.#selfTest());
  }

  async #selfTest(): Promise<ContainerCheck> {
    const check = await selfTest(this.#podman, this.#probe);
    if (!check.ok || this.#launcher !== undefined) return check;
    const launcher = new CrunLauncher(this.#podman);
    const problem = await crunProblem(this.#podman, launcher, this.#probe);
    if (problem === undefined) this.#launcher ??= launcher;
    if (this.#launcher !== launcher) launcher.close();
    if (problem === undefined) return check;
    return { ok: true, detail: `${check.detail} They start slowly, because crun cannot be used directly: ${problem}` };
  }

  /** Starts a container with a GPU, even while a task has it. */
  tryGpu(gpu: Gpu): Promise<ContainerCheck> {
    return this.#track(tryGpu(gpu, this.#probe));
  }

  /** @internal Whether an offered folder has its data, and tasks can read it. */
  tryMount(name: string): Promise<ContainerCheck> {
    return this.#track(this.#mounts.check(name));
  }

  /** @internal Finds the GPUs that are broken or in use by other programs. No new task gets them until a later call finds them fit. */
  async checkGpus(): Promise<readonly GpuProblem[]> {
    const problems = await this.#track(this.#gpuHealth.check(() => this.#admission.takeUsed()));
    this.#admission.withhold(
      problems.map(({ gpu }) => gpu),
      this.#gpuHealth.lostAmong(problems),
    );
    await this.#idle.evict(({ gpus }) => this.#admission.withholdsAny(gpus));
    return problems;
  }

  /** Ends all tasks with a HostFailure and removes their containers. Their checkpoints stay. */
  async close(): Promise<void> {
    const reason = new HostFailure("host-killed", "The container runtime was closed.");
    clearInterval(this.#sweeper);
    this.#closing.abort(reason);
    this.#admission.close(reason);
    for (const container of this.#running.keys()) container.stop(INTERRUPTED);
    await this.#idle.evict();
    while (this.#pending.size > 0) await Promise.allSettled(this.#pending);
    this.#launcher?.close();
    await this.#images.idle();
  }

  async #sentFilesOf(image: HeldImage): Promise<SentFiles | undefined> {
    if (!image.settings.Env?.some((entry) => entry.startsWith(`${SENT_VARIABLE}=`))) return undefined;
    try {
      return await this.#track(this.#images.layerFolders(image).then(findSentFiles));
    } catch (error) {
      await image.release();
      throw asHostFailure(error);
    }
  }

  /** A signal that also aborts when the runtime is closed. */
  #orClosing(signal: AbortSignal | undefined): AbortSignal {
    if (signal === undefined) return this.#closing.signal;
    const combined = this.#combined.get(signal) ?? AbortSignal.any([this.#closing.signal, signal]);
    this.#combined.set(signal, combined);
    return combined;
  }

  #track<T>(work: Promise<T>): Promise<T> {
    const forget = (): boolean => this.#pending.delete(work);
    this.#pending.add(work);
    work.then(forget, forget);
    return work;
  }

  async #run(
    spec: Omit<ContainerSpec, "devices">,
    resources: Resources,
    scope: string,
    task: TransferringTask,
    savingIn: (folder: string) => TaskCheckpoint,
  ): Promise<Executed> {
    // If a task runs twice at once, the second run gets a checkpoint folder that is not kept.
    const checkpoint = spec.checkpoint && !this.#checkpoints.has(spec.checkpoint) ? spec.checkpoint : undefined;
    if (checkpoint !== undefined) this.#checkpoints.add(checkpoint);
    try {
      const saving = checkpoint === undefined ? undefined : savingIn(checkpoint);
      await saving?.find();
      let signals = 0;
      let hadSignalCode = false;
      for (let isFirst = true; ; isFirst = false) {
        task.signal?.throwIfAborted();
        const isKnown = saving?.exists === true;
        if (isKnown) await touch(saving.claimFolder());
        const mayReuse = isFirst && spec.reuse !== undefined && !isKnown;
        // This only waits for the end of a pause: an idle container has its GPUs.
        if (mayReuse && this.#admission.isPaused) await this.#admission.enter({ ...resources, gpus: 0 }, task.signal);
        const idle = mayReuse ? this.#idle.take(scope, spec.limits) : undefined;
        const allocation = idle ?? (await this.#allocate({ ...spec, checkpoint }, resources, scope, task.signal));
        if (!isFirst) task.onLog?.(RESTART_NOTE);
        const result = await this.#attempt(allocation, idle && spec, task, saving);
        if (result === undefined) continue;
        if (result === "signalled") {
          if (++signals >= MAX_SIGNALS) throw new HostFailure("host-killed", `A task was killed ${signals} times.`);
          await sleep(AFTER_SIGNAL_MS, task.signal);
          continue;
        }
        if (result.kind === "halted" && isSignalCode(result.code)) {
          if (hadSignalCode) return result;
          // A reused container also declines a task in this way.
          hadSignalCode = idle === undefined || result.code !== KILLED;
          continue;
        }
        const hasError = result.kind === "halted" && result.code !== 0;
        if (hasError && (await saving?.fallsBack(result.seconds ?? 0))) continue;
        await saving?.remove(hasError || (result.kind === "trapped" && !hasStoredOutput(result)));
        return result;
      }
    } finally {
      if (checkpoint !== undefined) this.#checkpoints.delete(checkpoint);
    }
  }

  async #allocate(
    spec: Omit<ContainerSpec, "devices">,
    resources: Resources,
    scope: string,
    signal: AbortSignal | undefined,
  ): Promise<Allocation> {
    const admitted = this.#admission.enter(resources, signal);
    if (this.#admission.needsGpus) void this.#idle.evict(hasGpus);
    const gpus = await admitted;
    const devices = gpus.map(({ device }) => device);
    return { container: this.#container({ ...spec, devices }, this.#launcher), gpus, scope };
  }

  /**
   * @param next The task, unless it is the container's first.
   * @returns Undefined if the task must run again, or `signalled` if that is due to a signal from outside.
   */
  async #attempt(
    allocation: Allocation,
    next: Omit<ContainerSpec, "devices"> | undefined,
    task: TransferringTask,
    saving: TaskCheckpoint | undefined,
  ): Promise<Executed | "signalled" | undefined> {
    const { container } = allocation;
    const { signal } = task;
    const interrupt = (): void => container.stop(INTERRUPTED);
    this.#running.set(container, hasGpus(allocation));
    this.#shareThreads();
    signal?.addEventListener("abort", interrupt);
    if (signal?.aborted || this.#closing.signal.aborted) interrupt();
    void (this.#admission.isPaused ? hold(container, hasGpus(allocation)) : container.setPaused(false));
    let result: Executed | undefined;
    try {
      if (!next) await this.#idle.shrinkTo(this.#maxMemoryBytes - reservedBytes([...this.#running.keys()]));
      const { ending, ...run } = await (next ? container.runNext(next, saving) : container.run(saving));
      if (ending.kind === "interrupted" && ending.isFromOutside) return "signalled";
      if (ending.kind === "interrupted" || (next?.reuse?.keepsState && isCumulative(ending))) return undefined;
      result = await taskResult({ ...run, ending }, container.limits, task);
      this.hasRunOutOfDisk = false;
      if ((result.kind === "trapped" && !hasStoredOutput(result)) || isSignalCode(result.code)) interrupt();
      if (container.isWaiting) await container.forgetTask().catch(interrupt);
      return result;
    } catch (error) {
      this.hasRunOutOfDisk = error instanceof DiskFull || describeError(error).code === "DISK_FULL";
      this.#gpuHealth.doubt(allocation.gpus);
      throw asHostFailure(error);
    } finally {
      signal?.removeEventListener("abort", interrupt);
      this.#running.delete(container);
      this.#shareThreads();
      if (hasGpus(allocation) && this.#admission.needsGpus) interrupt();
      if (this.#admission.withholdsAny(allocation.gpus)) interrupt();
      if (result !== undefined && container.isWaiting) this.#idle.add(allocation);
      else if (result !== undefined && container.hasExited) void this.#remove(allocation);
      // The container may still be writing to its checkpoint.
      else await this.#remove(allocation);
    }
  }

  #shareThreads(): void {
    const containers = [...this.#running.keys()];
    const threads = containers.reduce((sum, { limits }) => sum + limits.threads, 0);
    for (const container of containers) container.setCpuShare(Math.min(1, this.#maxThreads / threads));
  }

  /** Resolves after the first attempt. The container keeps its GPUs until it is gone. */
  #remove({ container, gpus }: Allocation): Promise<void> {
    this.#endedCpuSeconds += container.cpuSeconds;
    const removed = container.remove();
    void this.#track(removed.catch(() => this.#removeLater(container)).finally(() => this.#admission.release(gpus)));
    return removed.catch(() => undefined);
  }

  /** Repeats a removal that failed. If it keeps failing, the next process that opens the directory removes the container. */
  async #removeLater(container: Container, delay = REMOVAL_RETRY_MS.first): Promise<void> {
    if (delay > REMOVAL_RETRY_MS.last) return;
    await sleep(delay, this.#closing.signal);
    await container.remove().catch(() => this.#removeLater(container, 2 * delay));
  }

  #container(spec: ContainerSpec, launcher: CrunLauncher | undefined): Container {
    const prepare = async (ready: LaunchSpec) => (await launcher?.prepare(ready)) ?? podmanLaunch(this.#podman, ready);
    return new Container(prepare, join(this.#directory, "work", ownedName()), spec);
  }

  readonly #probe: Probe = async ({
    programs,
    script,
    stdin = "",
    limits,
    devices = [],
    mounted,
    launcher,
    during,
  }): Promise<Finished> => {
    const source = await hostImage(programs);
    const image = await this.#images.acquire({ ...source, fetch: (blob, file) => writeFile(file, blob.open()) });
    const [command, environment] = [["sh", "-c", script], image.settings.Env ?? []];
    const spec = { image: image.id, command, environment, stdin: Buffer.from(stdin), limits, devices, mounted };
    const container = this.#container(spec, launcher);
    try {
      const watching = during?.(container).catch((error) => container.stop(asHostFailure(error) as Error));
      return await container.run().finally(() => watching);
    } finally {
      await container.remove().catch(() => undefined);
      await image.release();
    }
  };
}

/** Opens a runtime, runs its self-test and closes it. It never throws. */
export async function checkContainers(options: ContainerRuntimeOptions): Promise<ContainerCheck> {
  const check = (runtime: ContainerRuntime) => runtime.selfTest().finally(() => runtime.close());
  return ContainerRuntime.open(options).then(check, failedCheck);
}

const hasGpus = ({ gpus }: Allocation): boolean => gpus.length > 0;

/** Whether what earlier tasks left in a container counts towards the limit that ended a task. */
const isCumulative = (ending: Ending): boolean =>
  ending.kind === "exceeded" && ["memory", "process", "disk"].includes(ending.limit);

/** Resources are left out, because a retry may change them. A private program's key makes the name unguessable. */
function copyName(program: ContainerProgram, { region }: Execution, key?: string): string {
  const { config, command } = program;
  const { environment } = identifyingForm(program);
  const work = JSON.stringify([config.digest, config.key, command, environment, key]);
  return createHash("sha256").update(`${work}\n`).update(region).digest("hex");
}

const askToSave = (container: Container): Promise<void> =>
  abortable(container.askToSave(), AbortSignal.timeout(SAVE_MS)).catch(() => undefined);

function hold(container: Container, hasGpu: boolean): Promise<void> {
  if (hasGpu) container.stop(INTERRUPTED);
  return container.setPaused(true);
}

/** Errors of the file system and of helper programs are the machine's. */
function asHostFailure(error: unknown): unknown {
  const isSystem = error instanceof Error && ("syscall" in error || "cmd" in error);
  return isSystem
    ? new HostFailure("host-broken", `The container runtime failed: ${error.message}`, { cause: error })
    : error;
}
