import type { ChildProcess } from "node:child_process";
import { existsSync, type FSWatcher } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { HostFailure } from "@conun/vm";
import type { ContainerLimit } from "../../runtimes/container-result.ts";
import { Cgroup } from "./cgroup.ts";
import { createMountFolder, deletedBytes, freeBytes, removeFolder, restoreAccess, usedBytes } from "./folders.ts";
import type { Podman } from "./podman.ts";
import { type ContainerLimits, type ContainerSpec, effectiveLimits, runArguments } from "./run-arguments.ts";
import { Streams } from "./streams.ts";

const POLL_MS = { starting: 10, running: 50, paused: 1000 };
const DISK_POLL_MS = 500;
/** Measuring a task's files starts a process, so it waits until the disk has lost so much free space, or for so long. */
const REMEASURE = { bytes: 2 ** 20, ms: 5000 };
/** Below this much free space, a task's failure may be the machine's. */
const MIN_FREE_BYTES = 128 * 2 ** 20;
const START_TIMEOUT_MS = 300_000;
/** How long a process may be seen outside a cgroup of its own. One that is exiting also looks like that. */
const NO_CGROUP_MS = 5000;
/** Attempts to pause, resume or remove. Podman refuses them while a container is starting or ending. */
const MAX_ATTEMPTS = 5;
/** What runc, crun and Podman say when the image lacks the command or its working directory. */
const BAD_COMMAND = /exec: "|executable file|open executable|chdir|workdir/;

/** How a container ended. `interrupted` is no result: the task must run again. */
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
}

/** One run of a container: starts it, enforces its limits, and finds out why it ended. */
export class Container {
  readonly limits: ContainerLimits;
  /** The folders of the host that the container sees. */
  readonly mounts: Readonly<Record<"/tmp" | "/out" | "/checkpoint", string>>;
  cpuSeconds = 0;
  readonly #podman: Podman;
  readonly #folder: string;
  readonly #name: string;
  readonly #spec: ContainerSpec;
  #streams: Streams | undefined;
  #pid: number | undefined;
  #cgroup: Cgroup | undefined;
  #watchers: FSWatcher[] = [];
  /** The first reason to end the container early. */
  #stop: Ending | Error | undefined;
  #hasExited = false;
  /** Whether the cgroup could still be read after the task's end, and showed no killed process. */
  #hadNoKills = false;
  #wantsPause = false;
  #isPaused = false;
  #failedAttempts = 0;
  #onSettled: (() => void)[] = [];
  #wake: () => void = () => undefined;
  #ranMs = 0;
  #runningSince: number | undefined;
  #nextDiskCheck = 0;
  #measured: { readonly at: number; readonly free: number } | undefined;

  /** @param folder A new folder for the container's files. Its name is also the container's. */
  constructor(podman: Podman, folder: string, spec: ContainerSpec) {
    this.limits = effectiveLimits(spec.limits);
    const checkpoint = spec.checkpoint ?? join(folder, "checkpoint");
    this.mounts = { "/tmp": join(folder, "tmp"), "/out": join(folder, "out"), "/checkpoint": checkpoint };
    this.#podman = podman;
    this.#folder = folder;
    this.#name = basename(folder);
    this.#spec = { ...spec, limits: this.limits };
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  get outputBytes(): number {
    return this.#streams?.outputBytes ?? 0;
  }

  /** @throws HostFailure; what was given to {@link stop}. */
  async run(): Promise<Finished> {
    try {
      await Promise.all(Object.values(this.mounts).map(createMountFolder));
      const streams = await Streams.create(this.#folder, this.#spec.stdin, this.limits.outputBytes);
      this.#streams = streams;
      const status = await this.#supervise(this.#start(streams));
      const ending = this.#stop ?? (await this.#explain(status, streams));
      if (ending instanceof Error) throw ending;
      const stdout = await streams.finish();
      const confirmed = ending.kind === "exited" ? await this.#confirm(ending) : ending;
      return { ending: confirmed, stdout, log: streams.log, seconds: this.#ranMs / 1000 };
    } finally {
      this.#hasExited = true;
      this.#settle();
      for (const watcher of this.#watchers) watcher.close();
      this.#streams?.destroy();
    }
  }

  /** Resolves once the container is in that state, or has ended. */
  setPaused(isPaused: boolean): Promise<void> {
    this.#wantsPause = isPaused;
    this.#wake();
    return this.#hasExited ? Promise.resolve() : new Promise((resolve) => this.#onSettled.push(resolve));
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
    await this.#podman.remove(this.#name);
    await removeFolder(this.#folder);
  }

  #start(streams: Streams): ChildProcess {
    try {
      const args = runArguments(this.#spec, this.mounts, join(this.#folder, "pid"));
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
      else if (this.#wantsPause === this.#isPaused) this.#settle();
      else if (this.#pid !== undefined) await this.#switchPause();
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
      if (!this.#hasExited) this.#runningSince = performance.now();
      this.#nextDiskCheck = performance.now() + DISK_POLL_MS;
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
    if (this.#runningSince === undefined) return;
    const ranMs = this.#ranMs + performance.now() - this.#runningSince;
    if (ranMs > this.limits.seconds * 1000) this.#exceed("time");
    if (this.#cgroup === undefined && ranMs > NO_CGROUP_MS) {
      this.stop(new HostFailure("host-broken", "The container has no cgroup, so its limits are not enforced."));
    }
    if (performance.now() > this.#nextDiskCheck) void this.#watchDisk();
  }

  #exceed(limit: ContainerLimit): void {
    this.stop({ kind: "exceeded", limit });
  }

  async #watchDisk(): Promise<void> {
    const began = performance.now();
    this.#nextDiskCheck = Number.POSITIVE_INFINITY;
    try {
      const [free, last] = [await freeBytes(this.#folder), this.#measured];
      const isFull = free < MIN_FREE_BYTES;
      if (last === undefined || isFull || free < last.free - REMEASURE.bytes || began > last.at + REMEASURE.ms) {
        this.#measured = { at: began, free };
        if (await this.#isOverDiskLimit()) this.#exceed("disk");
        else if (isFull) this.stop(this.#diskFull());
      }
    } catch (cause) {
      this.stop(
        new HostFailure("host-broken", `A task's files cannot be measured: ${(cause as Error).message}`, { cause }),
      );
    }
    // Many files take long to count: spend at most a twentieth of the time on it.
    this.#nextDiskCheck = began + Math.max(DISK_POLL_MS, 20 * (performance.now() - began));
  }

  async #isOverDiskLimit(): Promise<boolean> {
    // In this order, a file that is deleted meanwhile is not counted twice.
    const deleted = this.#streams ? await deletedBytes(this.#cgroup?.pids() ?? [], this.#streams.input) : 0;
    return deleted + (await usedBytes(Object.values(this.mounts))) > this.limits.diskBytes;
  }

  #diskFull(): HostFailure {
    return new HostFailure("host-broken", `The disk of ${this.#folder} is almost full.`);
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
    else if (!this.#hasExited) this.#runningSince = performance.now();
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
    await Promise.all(Object.values(this.mounts).map(restoreAccess));
    if (await this.#isOverDiskLimit()) return { kind: "exceeded", limit: "disk" };
    if ((await freeBytes(this.#folder)) < MIN_FREE_BYTES) throw this.#diskFull();
    return ending;
  }
}
