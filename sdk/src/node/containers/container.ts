import { randomBytes } from "node:crypto";
import { renameSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { HostFailure, toHex } from "@conun/vm";
import type { LoggedFailure } from "../../logs/warnings.ts";
import type { ContainerLimit } from "../../runtimes/container-result.ts";
import { touch } from "../last-use.ts";
import type { Cgroup } from "./cgroup.ts";
import { RESUME_VARIABLE } from "./checkpoints/resume-variable.ts";
import { SaveWatch } from "./checkpoints/save-watch.ts";
import type { TaskCheckpoint } from "./checkpoints/task-checkpoint.ts";
import { DiskWatch } from "./disk-watch.ts";
import { type Ending, INTERRUPTED, SIGNALLED } from "./ending.ts";
import { createMountFolder, deletedBytes, emptyFolder, isEmpty, removeOwnFolder, restoreAccess } from "./folders.ts";
import type { InputFolder } from "./input-folder.ts";
import { fillInputFolder, INPUT_FOLDER } from "./input-folder.ts";
import { type Launch, type LaunchSpec, PID_FILE } from "./launch.ts";
import { overlayVolumes } from "./mounts.ts";
import { OutputSpool } from "./output-spool.ts";
import { PeakMemory } from "./peak-memory.ts";
import { ProcessIdSeeder } from "./process-ids.ts";
import { type ContainerLimits, type ContainerSpec, effectiveLimits, REUSE_SECONDS } from "./run-arguments.ts";
import type { Sentinel } from "./sentinel.ts";
import { SmallFolder, usedBytes } from "./small-folder.ts";
import { Stopwatch } from "./stopwatch.ts";
import { Streams } from "./streams.ts";
import { Supervisor } from "./supervisor.ts";
import { CHANNEL_FOLDER, TaskChannel } from "./task-channel.ts";
import type { Volume } from "./volumes.ts";
import { WorkingFolder } from "./working-folder.ts";

/** How long a process may be seen outside a cgroup of its own. One that is exiting also looks like that. */
const NO_CGROUP_SECONDS = 5;
/** A task in a reused container that ends sooner and saves nothing needs no checkpoint folder of its own. */
const BRIEF_SECONDS = 0.02;

export interface Finished {
  readonly ending: Ending;
  readonly stdout: OutputSpool;
  readonly log: Uint8Array;
  /** Why it fails even with exit code 0. */
  readonly loggedFailure?: LoggedFailure | undefined;
  /** Running time, without start-up and pauses. */
  readonly seconds: number;
  readonly peakMemoryBytes?: number | undefined;
  /** The folder with its files, to which no process can write. Undefined if it has none. */
  readonly out: WorkingFolder | undefined;
  /** The host's folder that was its /checkpoint. It may be read only if there is an `out`. */
  readonly checkpoint?: string;
  /** Whether it began with what an earlier run had saved. */
  readonly isResumed?: boolean;
}

const NOT_STARTED: Finished = {
  ending: INTERRUPTED,
  stdout: new OutputSpool("", { outputBytes: 0 }),
  log: new Uint8Array(0),
  seconds: 0,
  out: undefined,
};

/** Starts a container, enforces the limits of its task, and finds out why that ended. It may stay for further tasks. */
export class Container {
  /** Those of the latest task. */
  limits: ContainerLimits;
  /** The folders of the host that the container sees. */
  readonly mounts: Record<"/tmp" | "/out" | "/checkpoint", string>;
  readonly #prepare: (spec: LaunchSpec) => Promise<Launch>;
  readonly #folder: string;
  readonly #ownCheckpoint: string;
  readonly #spec: ContainerSpec;
  readonly #out: WorkingFolder;
  readonly #tmp: SmallFolder;
  readonly #disk: DiskWatch;
  readonly #process: Supervisor;
  readonly #createdAt = Date.now();
  #checkpoint: SmallFolder;
  #launch: Launch | undefined;
  #streams: Streams | undefined;
  #channel: TaskChannel | undefined;
  #processIds: ProcessIdSeeder | undefined;
  /** Settles when the container has ended. */
  #exit: Promise<Finished> | undefined;
  /** Whether a task has ended, and the next one has not begun. */
  #isIdle = false;
  #cgroup: Cgroup | undefined;
  #peak: PeakMemory | undefined;
  #watching: Disposable | undefined;
  #cpuSeconds = 0;
  /** Whether the cgroup could still be read after the task's end, and showed no killed process. */
  #hadNoKills = false;
  #isHeld = false;
  #isFrozen = false;
  #isCopying = false;
  /** Such a container runs no further task, which would inherit its variables. */
  #isResumed = false;
  #saves: SaveWatch | undefined;
  /** That of the running task, while /checkpoint is still the container's own folder. */
  #unplaced: TaskCheckpoint | undefined;
  #clock = new Stopwatch();
  /** With which the clock of a resumed task has begun. */
  #earlierSeconds = 0;
  /** The part of its threads that it may use, and the part that its cgroup enforces. */
  readonly #cpuShare = { wanted: 1, enforced: 1 };

  /** @param folder A new folder for the container's files. Its name is also the container's. */
  constructor(prepare: (spec: LaunchSpec) => Promise<Launch>, folder: string, spec: ContainerSpec) {
    this.limits = effectiveLimits(spec.limits);
    this.#ownCheckpoint = join(folder, "checkpoint");
    const checkpoint = spec.checkpoint ?? this.#ownCheckpoint;
    this.#out = new WorkingFolder(folder, spec.sent, join(folder, "in"));
    this.mounts = { "/tmp": join(folder, "tmp"), "/out": this.#out.path, "/checkpoint": checkpoint };
    this.#tmp = new SmallFolder(this.mounts["/tmp"]);
    this.#checkpoint = new SmallFolder(checkpoint);
    this.#prepare = prepare;
    this.#folder = folder;
    this.#spec = { ...spec, limits: this.limits };
    this.#disk = new DiskWatch(folder, {
      deletedBytes: async () => (this.#streams ? deletedBytes(this.#cgroup?.pids() ?? [], this.#streams.input) : 0),
      namedBytes: async () => (this.#streams?.stdout.fileBytes ?? 0) + (await this.#writtenBytes()),
      limitBytes: () => this.limits.diskBytes,
    });
    this.#process = new Supervisor({
      pidFile: join(folder, PID_FILE),
      wantsPause: () => this.#isHeld || this.#isFrozen || this.#isCopying,
      onPoll: () => this.#observe(),
      onRunning: (isRunning) => (isRunning ? this.#startClock() : this.#clock.stop()),
    });
  }

  get hasExited(): boolean {
    return this.#process.hasExited;
  }

  get cpuSeconds(): number {
    this.#readCpuSeconds();
    return this.#cpuSeconds;
  }

  /** Whether it waits for a task. */
  get isWaiting(): boolean {
    return this.#isIdle && !this.#isResumed && !this.#process.isEnding && !this.#channel?.isBlocked;
  }

  get outputBytes(): number {
    return this.#streams?.stdout.bytes ?? 0;
  }

  /** Runs the first task. @throws HostFailure; what was given to {@link stop}. */
  async run(checkpoint?: TaskCheckpoint): Promise<Finished> {
    try {
      await checkpoint?.dropIfOutputIsLost();
      this.#isResumed = checkpoint?.hasState === true;
      for (const folder of Object.values(this.mounts)) createMountFolder(folder);
      await this.#out.fill();
      await this.#setInputs(this.#spec.inputs);
      if (this.#spec.reuse) {
        this.#channel = await TaskChannel.create(join(this.#folder, "channel"), (error) => this.stop(error));
      }
      this.#launch = await this.#prepare(this.#launchSpec());
      this.#streams = await Streams.create(this.#folder, this.#spec.stdin, this.limits);
      this.#streams.onLog = this.#spec.onLog;
      if (checkpoint !== undefined) await this.#resume(checkpoint, this.#streams);
    } catch (error) {
      this.#streams?.handOver();
      this.#close();
      throw error;
    }
    this.#exit = this.#untilExit(this.#launch, this.#streams).finally(() => this.#close());
    // It may fail while no task waits for it.
    this.#exit.catch(() => undefined);
    return this.#endSaves(this.#untilTaskEnds(this.#exit, this.#streams));
  }

  /** Whether it waits for a task, and can enforce these limits. */
  canRun(limits: ContainerLimits): boolean {
    if (!this.isWaiting || !this.#launch?.hasImage) return false;
    const first = this.#spec.limits;
    const secondsLeft = first.seconds + REUSE_SECONDS - (Date.now() - this.#createdAt) / 1000;
    return effectiveLimits(limits).memoryBytes === first.memoryBytes && limits.seconds <= secondsLeft;
  }

  /** Deletes the input, the output and the checkpoint of the task that has ended. The container deletes its other files. */
  async forgetTask(): Promise<void> {
    this.#streams?.forgetTask();
    this.#channel?.forgetTask();
    await this.#setInputs({ files: [], folders: [] });
    this.#moveCheckpoint(this.#ownCheckpoint);
    if (this.#isFrozen) await emptyFolder(this.mounts["/checkpoint"]);
  }

  /** Runs another task, which has no checkpoint yet. @throws As {@link run}. */
  async runNext(spec: Omit<ContainerSpec, "devices">, saving?: TaskCheckpoint): Promise<Finished> {
    const { inputs, limits, onLog, reuse, stdin } = spec;
    if (!reuse || !this.#channel || !this.#streams || !this.#exit) throw new Error("The container runs only one task.");
    this.#isFrozen = false;
    await this.#process.settled();
    await this.#setInputs(inputs);
    if (reuse.seedsProcessIds && !(await this.#seedProcessIds(spec.environment))) return NOT_STARTED;
    // Whatever has ended the container so far is not this task's doing.
    this.#enforceLimits();
    if (!this.isWaiting) return NOT_STARTED;
    this.limits = effectiveLimits(limits);
    this.#streams.restart(limits, onLog);
    this.#peak?.restart();
    await this.#channel.send(reuse.request, stdin);
    this.#isIdle = false;
    this.#clock = new Stopwatch();
    this.#clock.setRate(this.#cpuShare.enforced);
    this.#saves = undefined;
    this.#unplaced = saving;
    this.#startClock();
    return this.#endSaves(this.#untilTaskEnds(this.#exit, this.#streams));
  }

  /** Signals a program that wants to save before a planned move. Resolves once that save has a copy. */
  async askToSave(): Promise<void> {
    this.#placeCheckpoint();
    if (!this.#isHeld) await this.#saves?.askToSave();
  }

  /** Resolves once the container is in that state, or has ended. */
  setPaused(isPaused: boolean): Promise<void> {
    this.#isHeld = isPaused;
    return this.#process.settled();
  }

  /** Limits it to a part of its threads. Its clock slows down equally, so the task loses none of its time limit. */
  setCpuShare(share: number): void {
    this.#cpuShare.wanted = share;
    this.#enforceCpuShare();
  }

  /** Pauses the container until its next task, whatever {@link setPaused} says. */
  freeze(): Promise<void> {
    this.#isFrozen = true;
    return this.#process.settled();
  }

  /** Ends the container. Once it has ended by itself, this changes nothing. */
  stop(reason: Ending | Error): void {
    this.#process.stop(reason);
  }

  /** Removes the container and its files, except for a checkpoint that was given. */
  async remove(): Promise<void> {
    this.stop(INTERRUPTED);
    await this.#exit?.catch(() => undefined);
    await this.#launch?.remove();
    await removeOwnFolder(this.#folder);
  }

  async #resume(checkpoint: TaskCheckpoint, streams: Streams): Promise<void> {
    await checkpoint.restore(this.mounts, streams.stdout);
    this.#clock = new Stopwatch(checkpoint.earlierSeconds);
    this.#earlierSeconds = checkpoint.earlierSeconds;
    this.#saves = this.#watchSaves(checkpoint, streams);
    if (!isEmpty(this.mounts["/checkpoint"])) await this.#saves.skipPresent();
  }

  #watchSaves(checkpoint: TaskCheckpoint, streams: Streams): SaveWatch {
    const frozen = async <T>(work: () => Promise<T>): Promise<T | undefined> => {
      const isFrozen = (): boolean => this.#process.isPaused && !this.#process.isEnding;
      this.#isCopying = true;
      try {
        await this.#process.settled();
        const done = isFrozen() ? await work() : undefined;
        return isFrozen() ? done : undefined;
      } finally {
        this.#isCopying = false;
        await this.#process.settled();
      }
    };
    const [seconds, pids] = [() => this.#clock.seconds, () => this.#cgroup?.pids() ?? []];
    return new SaveWatch({ mounts: this.mounts, out: this.#out, streams, seconds, pids, frozen }, checkpoint);
  }

  /** A program that exits after the signal to save has no result yet. */
  async #endSaves(running: Promise<Finished>): Promise<Finished> {
    const finished = await running.catch(async (error: unknown) => {
      await this.#saves?.close();
      throw error;
    });
    const { ending } = finished;
    const hasLeft = await this.#saves?.close(ending.kind === "exited" ? ending.code : undefined);
    return hasLeft ? { ...finished, ending: INTERRUPTED } : finished;
  }

  async #setInputs(inputs: InputFolder | undefined): Promise<void> {
    if (inputs && this.#spec.inputs) await fillInputFolder(join(this.#folder, "in"), inputs);
  }

  async #seedProcessIds(environment: readonly string[]): Promise<boolean> {
    const { pid, isEnding } = this.#process;
    if (pid === undefined || isEnding) return false;
    this.#processIds ??= new ProcessIdSeeder(pid);
    return this.#processIds.seed(environment);
  }

  /** The mount follows its folder. */
  #moveCheckpoint(path: string): void {
    if (path === this.mounts["/checkpoint"]) return;
    renameSync(this.mounts["/checkpoint"], path);
    this.mounts["/checkpoint"] = path;
    this.#checkpoint = new SmallFolder(path);
  }

  /** From now on, the task's saves are copied, and its checkpoint is in place also if this process is killed. */
  #placeCheckpoint(): void {
    const checkpoint = this.#unplaced;
    if (checkpoint === undefined || this.#streams === undefined) return;
    this.#unplaced = undefined;
    try {
      this.#moveCheckpoint(checkpoint.claimFolder());
    } catch {
      // A new container has the folder in place from its start.
      this.stop(INTERRUPTED);
      return;
    }
    void touch(this.mounts["/checkpoint"]);
    this.#saves = this.#watchSaves(checkpoint, this.#streams);
  }

  /** At a task's end, after which it may have to run again. @returns Whether /checkpoint has anything. */
  #keepCheckpoint(): boolean {
    const hasSaved = this.#checkpoint.names()?.length !== 0;
    if (hasSaved) this.#placeCheckpoint();
    this.#unplaced = undefined;
    return hasSaved;
  }

  async #untilExit(launch: Launch, streams: Streams): Promise<Finished> {
    const status = await this.#process.untilExit(launch, await this.#start(launch, streams));
    this.#keepCheckpoint();
    const ending = this.#process.stopReason ?? (await this.#explain(launch, status, streams));
    if (ending instanceof Error) throw ending;
    // Its files are about to be read, so no process of it may be left.
    if (ending.kind === "exceeded") await launch.remove();
    // After a signal to its sentinel alone, the container runs on with its streams open until it is removed.
    const stdout = ending.kind === "exited" ? await streams.finish() : streams.drain();
    return this.#finished(ending, stdout, streams.log, this.#out);
  }

  async #untilTaskEnds(exit: Promise<Finished>, streams: Streams): Promise<Finished> {
    const code = await this.#channel?.reply();
    if (code === undefined) return exit;
    this.#process.findProcess();
    // A short command can end before crun has written the container's process id.
    while (this.#process.pid === undefined && !this.#process.isEnding) await sleep(1);
    const stdout = streams.drain();
    this.#enforceLimits();
    this.#clock.stop();
    this.#isIdle = true;
    if (this.#cgroup === undefined) this.stop(noCgroup());
    // A running process could replace a folder with a link to the host's files while they are read or deleted.
    const hasFiles = this.#keepCheckpoint() || !this.#out.isUntouched();
    if (hasFiles) await this.freeze();
    this.#process.stopIfSignalled();
    if (this.#process.isEnding) return exit;
    return this.#finished({ kind: "exited", code }, stdout, streams.log, hasFiles ? this.#out : undefined);
  }

  async #finished(
    ending: Ending,
    stdout: OutputSpool,
    log: Uint8Array,
    out: WorkingFolder | undefined,
  ): Promise<Finished> {
    if (ending.kind !== "interrupted" && out !== undefined)
      await Promise.all(Object.values(this.mounts).map(restoreAccess));
    const confirmed = ending.kind === "exited" ? await this.#confirm(ending) : ending;
    const used = { seconds: this.#clock.seconds, peakMemoryBytes: this.#peak?.bytes };
    const saved = { checkpoint: this.mounts["/checkpoint"], isResumed: this.#isResumed };
    const loggedFailure = this.#streams?.failures.failure;
    return { ending: confirmed, stdout, log, loggedFailure, out, ...used, ...saved };
  }

  #close(): void {
    this.#process.close();
    this.#watching?.[Symbol.dispose]();
    this.#peak?.close();
    this.#streams?.destroy();
    this.#channel?.destroy();
    this.#processIds?.close();
  }

  #launchSpec(): LaunchSpec {
    const folder = this.#folder;
    const volumes: Volume[] = [
      ...overlayVolumes(this.#spec.mounted ?? [], join(folder, "mnt")),
      ...this.#out.volumes,
      { source: this.mounts["/tmp"], target: "/tmp", access: "rw" },
      { source: this.mounts["/checkpoint"], target: "/checkpoint", access: "rw" },
    ];
    if (this.#channel) volumes.push({ source: this.#channel.folder, target: CHANNEL_FOLDER, access: "ro" });
    if (this.#spec.inputs) volumes.push({ source: join(folder, "in"), target: INPUT_FOLDER, access: "ro" });
    const environment = [...this.#spec.environment, ...this.#out.variables];
    if (this.#isResumed) environment.push(`${RESUME_VARIABLE}=${toHex(randomBytes(32))}`);
    return { ...this.#spec, environment, folder, volumes };
  }

  async #start(launch: Launch, streams: Streams): Promise<Sentinel> {
    try {
      return await launch.start(streams.descriptors);
    } finally {
      streams.handOver();
    }
  }

  /** Reads the container's counters, and stops it at a limit. */
  #enforceLimits(): void {
    if (this.#process.pid === undefined || this.#process.hasExited) return;
    if (this.#cgroup === undefined) {
      this.#cgroup = this.#launch?.cgroup(this.#process.pid);
      this.#watching = this.#cgroup?.watch(() => this.#observe());
      this.#peak = this.#cgroup && new PeakMemory(this.#cgroup);
    }
    this.#enforceCpuShare();
    if (!this.#isIdle) this.#peak?.sample();
    const exceeded = this.#cgroup?.exceeded();
    if (exceeded === "host")
      this.stop(new HostFailure("host-memory", "The machine ran out of memory and killed a task."));
    else if (exceeded !== undefined) this.#exceed(exceeded);
    if (this.#exceededByOutput !== undefined) this.#exceed(this.#exceededByOutput);
    if (this.#clock.isRunning && this.#clock.seconds > this.limits.seconds) this.#exceed("time");
  }

  /** Enforces the limits, and follows the log, the saves and the files. */
  #observe(): void {
    if (this.#process.pid === undefined || this.#process.hasExited) return;
    const { isAlive } = this.#process;
    if (!isAlive) this.#clock.stop();
    if (!this.#isIdle) this.#streams?.pollLog();
    this.#enforceLimits();
    this.#readCpuSeconds();
    if (!isAlive) this.#hadNoKills ||= this.#cgroup?.oomKills() === 0;
    if (this.#clock.isRunning) {
      if (this.#clock.seconds > BRIEF_SECONDS) this.#placeCheckpoint();
      if (this.#cgroup !== undefined) this.#saves?.poll();
      else if (this.#clock.seconds > this.#earlierSeconds + NO_CGROUP_SECONDS) this.stop(noCgroup());
    } else if (this.#process.isPaused || !this.#isIdle) return;
    this.#disk.poll().then(
      (isExceeded) => isExceeded && this.#exceed("disk"),
      (error: Error) => this.stop(error),
    );
  }

  /** The counter vanishes with the container. */
  #readCpuSeconds(): void {
    this.#cpuSeconds = this.#cgroup?.cpuSeconds() || this.#cpuSeconds;
  }

  #enforceCpuShare(): void {
    const { wanted, enforced } = this.#cpuShare;
    if (wanted === enforced || !this.#cgroup?.limitThreads(wanted * this.limits.threads)) return;
    this.#cpuShare.enforced = wanted;
    this.#clock.setRate(wanted);
  }

  get #exceededByOutput(): ContainerLimit | undefined {
    const { outputBytes, storedBytes } = this.limits;
    if (this.outputBytes <= Math.max(outputBytes, storedBytes ?? 0)) return undefined;
    return storedBytes === undefined ? "output" : "disk";
  }

  #exceed(limit: ContainerLimit): void {
    this.stop({ kind: "exceeded", limit });
  }

  async #writtenBytes(): Promise<number> {
    const others = [this.#tmp, this.#checkpoint];
    // Measuring the sent files may start a process, which takes as long as a short task.
    if (this.#out.isUntouched()) return usedBytes(others);
    const isFrozen = this.#isFrozen && this.#process.isPaused;
    return (await usedBytes([new SmallFolder(this.#out.path), ...others], isFrozen)) - this.#out.copiedBytes;
  }

  #startClock(): void {
    if (!this.#process.hasExited && !this.#isIdle && !this.#process.isPaused) this.#clock.start();
  }

  async #explain(launch: Launch, status: number | null, streams: Streams): Promise<Ending | HostFailure> {
    if (status === 0 && this.#hadNoKills) return { kind: "exited", code: 0 };
    return status === null ? SIGNALLED : launch.ending(status, streams.log.toString());
  }

  /** Checks the limits that a task can exceed between the last poll and its end. */
  async #confirm(ending: Ending & { kind: "exited" }): Promise<Ending> {
    if (this.#exceededByOutput !== undefined) return { kind: "exceeded", limit: this.#exceededByOutput };
    return (await this.#disk.measure()) ? { kind: "exceeded", limit: "disk" } : ending;
  }
}

const noCgroup = (): HostFailure =>
  new HostFailure("host-broken", "The container has no cgroup, so its limits are not enforced.");
