import type { ChildProcess } from "node:child_process";
import { existsSync, type FSWatcher } from "node:fs";
import { readFile, rename } from "node:fs/promises";
import { basename, join } from "node:path";
import { HostFailure } from "@conun/vm";
import type { ContainerLimit } from "../../runtimes/container-result.ts";
import { touch } from "../last-use.ts";
import { Cgroup } from "./cgroup.ts";
import { DiskWatch } from "./disk-watch.ts";
import {
  createMountFolder,
  deletedBytes,
  emptyFolder,
  isEmpty,
  removeFolder,
  restoreAccess,
  usedBytes,
} from "./folders.ts";
import type { Podman } from "./podman.ts";
import {
  type ContainerLimits,
  type ContainerSpec,
  effectiveLimits,
  REUSE_SECONDS,
  runArguments,
} from "./run-arguments.ts";
import { Streams, withRedirectedLog } from "./streams.ts";
import { TaskChannel } from "./task-channel.ts";

const POLL_MS = { starting: 10, running: 50, paused: 1000 };
const START_TIMEOUT_MS = 300_000;
/** How long a process may be seen outside a cgroup of its own. One that is exiting also looks like that. */
const NO_CGROUP_MS = 5000;
/** Attempts to pause, resume or remove. Podman refuses them while a container is starting or ending. */
const MAX_ATTEMPTS = 5;
/** What runc, crun and Podman say when the image lacks the command or its working directory. */
const BAD_COMMAND = /exec: "|executable file|open executable|chdir|workdir/;

/** How a task ended. `interrupted` is no result: the task must run again. */
export type Ending =
  | { readonly kind: "exited"; readonly code: number }
  | { readonly kind: "exceeded"; readonly limit: ContainerLimit }
  | { readonly kind: "interrupted" };

export interface Finished {
  readonly ending: Ending;
  readonly stdout: Uint8Array;
  readonly log: Uint8Array;
  /** Running time, without start-up and pauses. */
  readonly seconds: number;
  /** The folder with its files, to which no process can write. Undefined if it has none. */
  readonly out: string | undefined;
}

const NOT_STARTED: Finished = {
  ending: { kind: "interrupted" },
  stdout: new Uint8Array(0),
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
  cpuSeconds = 0;
  readonly #podman: Podman;
  readonly #folder: string;
  readonly #name: string;
  readonly #spec: ContainerSpec;
  readonly #disk: DiskWatch;
  readonly #createdAt = Date.now();
  #streams: Streams | undefined;
  #channel: TaskChannel | undefined;
  /** Settles when the container has ended. */
  #exit: Promise<Finished> | undefined;
  /** Whether a task has ended, and the next one has not begun. */
  #isIdle = false;
  #pid: number | undefined;
  #cgroup: Cgroup | undefined;
  #watchers: FSWatcher[] = [];
  /** The first reason to end the container early. */
  #stop: Ending | Error | undefined;
  #hasExited = false;
  /** Whether the cgroup could still be read after the task's end, and showed no killed process. */
  #hadNoKills = false;
  #isHeld = false;
  #isFrozen = false;
  #isPaused = false;
  #failedAttempts = 0;
  #onSettled: (() => void)[] = [];
  #wake: () => void = () => undefined;
  #ranMs = 0;
  #runningSince: number | undefined;

  /** @param folder A new folder for the container's files. Its name is also the container's. */
  constructor(podman: Podman, folder: string, spec: ContainerSpec) {
    this.limits = effectiveLimits(spec.limits);
    const checkpoint = spec.checkpoint ?? join(folder, "checkpoint");
    this.mounts = { "/tmp": join(folder, "tmp"), "/out": join(folder, "out"), "/checkpoint": checkpoint };
    this.#podman = podman;
    this.#folder = folder;
    this.#name = basename(folder);
    this.#spec = { ...spec, limits: this.limits };
    this.#disk = new DiskWatch(folder, () => this.#isOverDiskLimit());
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  get outputBytes(): number {
    return this.#streams?.outputBytes ?? 0;
  }

  /** Runs the first task. @throws HostFailure; what was given to {@link stop}. */
  async run(): Promise<Finished> {
    try {
      await Promise.all(Object.values(this.mounts).map(createMountFolder));
      if (this.#spec.reuse) {
        this.#channel = await TaskChannel.create(join(this.#folder, "channel"), (error) => this.stop(error));
      }
      this.#streams = await Streams.create(this.#folder, this.#spec.stdin, this.limits.outputBytes);
    } catch (error) {
      this.#close();
      throw error;
    }
    this.#exit = this.#untilExit(this.#streams).finally(() => this.#close());
    return this.#untilTaskEnds(this.#exit, this.#streams);
  }

  /** Whether it waits for a task, and can enforce these limits. */
  canRun(limits: ContainerLimits): boolean {
    if (!this.#isIdle || this.#hasExited || this.#stop !== undefined || this.#channel?.isBlocked) return false;
    const first = this.#spec.limits;
    const secondsLeft = first.seconds + REUSE_SECONDS - (Date.now() - this.#createdAt) / 1000;
    return effectiveLimits(limits).memoryBytes === first.memoryBytes && limits.seconds <= secondsLeft;
  }

  /** Deletes the output and the checkpoint of the task that has ended. The container deletes its other files. */
  async forgetTask(): Promise<void> {
    this.#streams?.reset(0);
    await this.#moveCheckpoint(join(this.#folder, "checkpoint"));
    if (this.#isFrozen) await emptyFolder(this.mounts["/checkpoint"]);
  }

  /** Runs another task, which has no checkpoint yet. @throws As {@link run}. */
  async runNext({ checkpoint, limits, reuse, stdin }: Omit<ContainerSpec, "devices">): Promise<Finished> {
    if (!reuse || !this.#channel || !this.#streams || !this.#exit) throw new Error("The container runs only one task.");
    this.#isFrozen = false;
    await this.#settled();
    if (checkpoint !== undefined) await this.#moveCheckpoint(checkpoint);
    // Whatever has ended the container so far is not this task's doing.
    this.#observe();
    if (!this.canRun(limits)) return NOT_STARTED;
    this.limits = effectiveLimits(limits);
    this.#streams.reset(limits.outputBytes);
    await this.#channel.send(reuse.request, stdin);
    this.#isIdle = false;
    this.#ranMs = 0;
    this.#startClock();
    return this.#untilTaskEnds(this.#exit, this.#streams);
  }

  /** Resolves once the container is in that state, or has ended. */
  setPaused(isPaused: boolean): Promise<void> {
    this.#isHeld = isPaused;
    return this.#settled();
  }

  /** Pauses the container until its next task, whatever {@link setPaused} says. */
  freeze(): Promise<void> {
    this.#isFrozen = true;
    return this.#settled();
  }

  /** Ends the container. Once it has ended by itself, this changes nothing. */
  stop(reason: Ending | Error): void {
    if (this.#hasExited || this.#stop !== undefined) return;
    this.#stop = reason;
    this.#failedAttempts = 0;
    this.#wake();
  }

  /** Removes the container and its files, except for a checkpoint that was given. */
  async remove(): Promise<void> {
    this.stop({ kind: "interrupted" });
    await this.#exit?.catch(() => undefined);
    await this.#podman.remove(this.#name);
    await removeFolder(this.#folder);
  }

  get #wantsPause(): boolean {
    return this.#isHeld || this.#isFrozen;
  }

  #settled(): Promise<void> {
    this.#wake();
    return this.#hasExited ? Promise.resolve() : new Promise((resolve) => this.#onSettled.push(resolve));
  }

  /** The mount follows its folder, so a task's checkpoint is in place also if this process is killed. */
  async #moveCheckpoint(path: string): Promise<void> {
    await rename(this.mounts["/checkpoint"], path);
    this.mounts["/checkpoint"] = path;
    await touch(path);
  }

  async #untilExit(streams: Streams): Promise<Finished> {
    const status = await this.#supervise(this.#start(streams));
    const ending = this.#stop ?? (await this.#explain(status, streams));
    if (ending instanceof Error) throw ending;
    return this.#finished(ending, await streams.finish(), streams.log, this.mounts["/out"]);
  }

  async #untilTaskEnds(exit: Promise<Finished>, streams: Streams): Promise<Finished> {
    const code = await Promise.race([exit, this.#channel?.reply() ?? exit]);
    if (typeof code !== "number") return exit;
    if (this.#pid === undefined) await this.#findProcess(Number.POSITIVE_INFINITY);
    const stdout = streams.drain();
    this.#observe();
    this.#stopClock();
    this.#isIdle = true;
    if (this.#cgroup === undefined) this.stop(noCgroup());
    // A running process could replace a folder with a link to the host's files while they are read or deleted.
    const hasFiles = !isEmpty(this.mounts["/out"]) || !isEmpty(this.mounts["/checkpoint"]);
    if (hasFiles) await this.freeze();
    if (this.#hasExited || this.#stop !== undefined) return exit;
    return this.#finished({ kind: "exited", code }, stdout, streams.log, hasFiles ? this.mounts["/out"] : undefined);
  }

  async #finished(ending: Ending, stdout: Uint8Array, log: Uint8Array, out: string | undefined): Promise<Finished> {
    if (ending.kind === "exited" && out !== undefined) await Promise.all(Object.values(this.mounts).map(restoreAccess));
    const confirmed = ending.kind === "exited" ? await this.#confirm(ending) : ending;
    const hasSucceeded = confirmed.kind === "exited" && confirmed.code === 0;
    const wholeLog = hasSucceeded ? log : await withRedirectedLog(log, this.mounts["/tmp"]);
    return { ending: confirmed, stdout, log: wholeLog, seconds: this.#ranMs / 1000, out };
  }

  #close(): void {
    this.#hasExited = true;
    this.#settle();
    for (const watcher of this.#watchers) watcher.close();
    this.#streams?.destroy();
    this.#channel?.destroy();
  }

  #start(streams: Streams): ChildProcess {
    try {
      const args = runArguments(this.#spec, this.mounts, join(this.#folder, "pid"), this.#channel?.folder);
      return this.#podman.start(this.#name, args, this.#folder, [...streams.descriptors]);
    } finally {
      streams.handOver();
    }
  }

  /** @returns Podman's exit code; null if it was killed. */
  async #supervise(client: ChildProcess): Promise<number | null> {
    const onExit = (): void => {
      this.#observe();
      this.#stopClock();
      this.#hasExited = true;
      this.#wake();
    };
    client.once("exit", onExit).on("error", (cause) => {
      this.stop(new HostFailure("host-broken", `Podman could not be started: ${cause.message}`, { cause }));
      if (client.pid === undefined) onExit();
    });
    const deadline = performance.now() + START_TIMEOUT_MS;
    while (!this.#hasExited) {
      if (this.#pid === undefined) await this.#findProcess(deadline);
      this.#observe();
      if (this.#stop !== undefined) await this.#kill(client);
      else if (this.#wantsPause !== this.#isPaused && this.#pid !== undefined) await this.#switchPause();
      if (this.#stop === undefined && this.#wantsPause === this.#isPaused) this.#settle();
      await this.#nextPoll();
    }
    return client.exitCode;
  }

  #nextPoll(): Promise<void> {
    if (this.#hasExited) return Promise.resolve();
    const isIdle = this.#isPaused && this.#wantsPause && this.#stop === undefined && this.#onSettled.length === 0;
    const delay = this.#pid === undefined ? POLL_MS.starting : POLL_MS[isIdle ? "paused" : "running"];
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, delay);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  async #findProcess(deadline: number): Promise<void> {
    const pid = Number(await readFile(join(this.#folder, "pid"), "utf8").catch(() => ""));
    if (pid > 0) {
      this.#pid = pid;
      this.#startClock();
    } else if (performance.now() > deadline) {
      this.stop(new HostFailure("host-timeout", `Podman did not start a container in ${START_TIMEOUT_MS / 1000} s.`));
    }
  }

  /** Reads the container's counters, and stops it at a limit. */
  #observe(): void {
    if (this.#pid === undefined || this.#hasExited) return;
    if (this.#cgroup === undefined) {
      this.#cgroup = Cgroup.of(this.#pid);
      this.#watchers = this.#cgroup?.watch(() => this.#observe()) ?? [];
    }
    this.cpuSeconds = this.#cgroup?.cpuSeconds() || this.cpuSeconds;
    const exceeded = this.#cgroup?.exceeded();
    if (exceeded === "host")
      this.stop(new HostFailure("host-memory", "The machine ran out of memory and killed a task."));
    else if (exceeded !== undefined) this.#exceed(exceeded);
    if (this.outputBytes > this.limits.outputBytes) this.#exceed("output");
    if (!this.#isAlive()) {
      this.#stopClock();
      this.#hadNoKills ||= this.#cgroup?.oomKills() === 0;
    }
    if (this.#runningSince !== undefined) {
      const ranMs = this.#ranMs + performance.now() - this.#runningSince;
      if (ranMs > this.limits.seconds * 1000) this.#exceed("time");
      if (this.#cgroup === undefined && ranMs > NO_CGROUP_MS) this.stop(noCgroup());
    } else if (this.#isPaused || !this.#isIdle) return;
    this.#disk.poll().then(
      (isExceeded) => isExceeded && this.#exceed("disk"),
      (error: Error) => this.stop(error),
    );
  }

  #exceed(limit: ContainerLimit): void {
    this.stop({ kind: "exceeded", limit });
  }

  async #isOverDiskLimit(): Promise<boolean> {
    // In this order, a file that is deleted meanwhile is not counted twice.
    const deleted = this.#streams ? await deletedBytes(this.#cgroup?.pids() ?? [], this.#streams.input) : 0;
    return deleted + (await usedBytes(Object.values(this.mounts))) > this.limits.diskBytes;
  }

  async #switchPause(): Promise<void> {
    const pauses = this.#wantsPause;
    try {
      await this.#podman.call([pauses ? "pause" : "unpause", this.#name]);
    } catch {
      if (this.#isAlive() && ++this.#failedAttempts >= MAX_ATTEMPTS) this.stop({ kind: "interrupted" });
      return;
    }
    this.#failedAttempts = 0;
    this.#isPaused = pauses;
    if (pauses) this.#stopClock();
    else this.#startClock();
  }

  #isAlive(): boolean {
    return this.#pid !== undefined && existsSync(`/proc/${this.#pid}`);
  }

  async #kill(client: ChildProcess): Promise<void> {
    this.#stopClock();
    try {
      await this.#podman.remove(this.#name);
      if (!(this.#stop instanceof HostFailure && this.#stop.code === "host-timeout")) return;
    } catch (error) {
      if (++this.#failedAttempts < MAX_ATTEMPTS) return;
      this.#stop = error as HostFailure;
    }
    client.kill("SIGKILL");
  }

  #startClock(): void {
    if (!this.#hasExited && !this.#isIdle && !this.#isPaused) this.#runningSince ??= performance.now();
  }

  #stopClock(): void {
    if (this.#runningSince !== undefined) this.#ranMs += performance.now() - this.#runningSince;
    this.#runningSince = undefined;
  }

  #settle(): void {
    for (const resolve of this.#onSettled.splice(0)) resolve();
  }

  /** Podman's exit code is either the task's or its own, and a task can exit with 0 although a child was killed. */
  async #explain(status: number | null, streams: Streams): Promise<Ending | HostFailure> {
    if (status === 0 && this.#hadNoKills) return { kind: "exited", code: 0 };
    const inspect = () =>
      this.#podman.call(["container", "inspect", "--format={{json .State}}", this.#name]).then(JSON.parse);
    const state: { Status?: string; ExitCode?: number; OOMKilled?: boolean; StartedAt?: string; Error?: string } =
      await inspect()
        .catch(inspect)
        .catch(() => ({}));
    const said = state.Error || streams.log.toString().trim().slice(-1000);
    const hasRun = state.StartedAt?.startsWith("0001") === false;
    if (!hasRun && (status === 126 || status === 127) && BAD_COMMAND.test(said))
      return { kind: "exited", code: status };
    if (status === null || !hasRun || state.ExitCode !== status) {
      return new HostFailure(
        "host-broken",
        `Podman failed (${status === null ? "killed" : `exit code ${status}`}): ${said}`,
      );
    }
    if (state.OOMKilled) return { kind: "exceeded", limit: "memory" };
    return { kind: "exited", code: status };
  }

  /** Checks the limits that a task can exceed between the last poll and its end. */
  async #confirm(ending: Ending & { kind: "exited" }): Promise<Ending> {
    if (this.outputBytes > this.limits.outputBytes) return { kind: "exceeded", limit: "output" };
    return (await this.#disk.measure()) ? { kind: "exceeded", limit: "disk" } : ending;
  }
}

const noCgroup = (): HostFailure =>
  new HostFailure("host-broken", "The container has no cgroup, so its limits are not enforced.");
