import { existsSync, watch, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { CGROUP_ROOT, read } from "../cgroup-files.ts";
import { KernelFile } from "./kernel-file.ts";

const MAX_FREEZE_WAIT_MS = 10_000;
/** The period of the quota that Podman sets for `--cpus`. */
const CPU_PERIOD_MICROSECONDS = 100_000;

export const hasUnifiedCgroups = (): boolean => existsSync(join(CGROUP_ROOT, "cgroup.controllers"));

/** The value after `key` in a file of counters, or the file's only value. NaN if there is none. */
const counter = (folder: string, file: string, key?: string): number => counterIn(read(folder, file), key);

function counterIn(text: string, key?: string): number {
  if (key === undefined) return Number.parseInt(text, 10);
  const at = `\n${text}`.indexOf(`\n${key} `);
  return at < 0 ? Number.NaN : Number.parseInt(text.slice(at + key.length), 10);
}

/** What the kernel counts for one container, under cgroup v1 or v2. */
export class Cgroup {
  readonly #isUnified: boolean;
  readonly #memory: string;
  readonly #quota: string | undefined;
  readonly #freezer: string | undefined;
  /** The container's own group first. crun nests it in a systemd scope, and either may count a refused process. */
  readonly #pids: readonly [string, ...string[]];
  readonly #memoryEvents: KernelFile;
  readonly #memoryStat: KernelFile;
  readonly #cpuUsage: KernelFile;
  readonly #pidEvents: readonly KernelFile[];

  private constructor(isUnified: boolean, memory: string, cpu: string, pids: string, freezer?: string, quota?: string) {
    const outer = (folder: string): string => (basename(folder) === "container" ? dirname(folder) : folder);
    this.#isUnified = isUnified;
    this.#memory = outer(memory);
    this.#quota = quota && outer(quota);
    this.#freezer = freezer;
    this.#pids = [pids, outer(pids)];
    this.#memoryEvents = new KernelFile(join(this.#memory, isUnified ? "memory.events" : "memory.oom_control"));
    this.#memoryStat = new KernelFile(join(this.#memory, "memory.stat"));
    this.#cpuUsage = new KernelFile(join(outer(cpu), isUnified ? "cpu.stat" : "cpuacct.usage"));
    this.#pidEvents = [...new Set(this.#pids)].map((folder) => new KernelFile(join(folder, "pids.events")));
  }

  /** The group of a container's process; undefined if it has none of its own, or has ended. */
  static of(pid: number): Cgroup | undefined {
    return Cgroup.parse(read(`/proc/${pid}/cgroup`));
  }

  /** @param text The content of /proc/PID/cgroup. */
  static parse(text: string, root: string = CGROUP_ROOT): Cgroup | undefined {
    const folders = new Map<string, string>();
    for (const [, controllers = "", path = ""] of text.matchAll(
      /^\d+:([^:]*):(.*\/libpod-(?:payload-)?[0-9a-f]{64}.*)$/gm,
    )) {
      for (const controller of controllers.split(",")) folders.set(controller, join(root, controllers, path));
    }
    const isUnified = !/[:,]memory[:,]/.test(text);
    const [memory, cpu, pids] = ["memory", "cpuacct", "pids"].map((name) => folders.get(isUnified ? "" : name));
    const [freezer, quota] = ["freezer", "cpu"].map((name) => folders.get(isUnified ? "" : name));
    return memory && cpu && pids ? new Cgroup(isUnified, memory, cpu, pids, freezer, quota) : undefined;
  }

  /** How many processes the kernel has killed for lack of memory. NaN once the group is gone. */
  oomKills(): number {
    return counterIn(this.#memoryEvents.read(), "oom_kill");
  }

  /** Which limit the kernel has enforced, or `host` if it killed a process because the whole machine lacked memory. */
  exceeded(): "memory" | "process" | "host" | undefined {
    const memory = this.#memory;
    if (this.oomKills() > 0) {
      const isBelowLimit = this.#isUnified
        ? counterIn(this.#memoryEvents.read(), "oom") === 0
        : counter(memory, "memory.max_usage_in_bytes") < 0.9 * counter(memory, "memory.limit_in_bytes");
      return isBelowLimit ? "host" : "memory";
    }
    return this.#pidEvents.some((file) => counterIn(file.read(), "max") > 0) ? "process" : undefined;
  }

  /**
   * Keeps the counters open, and reports events until the result is disposed. The counters vanish with the container, so polling
   * alone would miss a task that ends right after an event.
   */
  watch(onChange: () => void): Disposable {
    const watching = new DisposableStack();
    for (const file of [this.#memoryEvents, this.#memoryStat, this.#cpuUsage, ...this.#pidEvents]) {
      file.keepOpen();
      watching.defer(() => file.close());
    }
    for (const { path } of this.#isUnified ? [...this.#pidEvents, this.#memoryEvents] : this.#pidEvents) {
      try {
        const watcher = watch(path, onChange).on("error", () => undefined);
        watching.defer(() => watcher.close());
      } catch {
        // Polling remains.
      }
    }
    return watching;
  }

  /** NaN once the group is gone. */
  cpuSeconds(): number {
    const text = this.#cpuUsage.read();
    return this.#isUnified ? counterIn(text, "usage_usec") / 1e6 : counterIn(text) / 1e9;
  }

  /** Sets the CPU quota, which may be a fraction of a thread. @returns False once the group is gone. */
  limitThreads(threads: number): boolean {
    if (this.#quota === undefined) return false;
    try {
      const file = join(this.#quota, this.#isUnified ? "cpu.max" : "cpu.cfs_quota_us");
      writeFileSync(file, `${Math.floor(threads * CPU_PERIOD_MICROSECONDS)}`);
      return true;
    } catch {
      return false;
    }
  }

  /** The kernel's high-water mark of the group's memory. */
  get peakFile(): string {
    return join(this.#memory, this.#isUnified ? "memory.peak" : "memory.max_usage_in_bytes");
  }

  /** The memory of its processes and of /dev/shm, and its cache of files on disk. NaN once the group is gone. */
  memory(): { readonly usedBytes: number; readonly cacheBytes: number } {
    const text = this.#memoryStat.read();
    const shared = counterIn(text, this.#isUnified ? "shmem" : "total_shmem");
    return {
      usedBytes: counterIn(text, this.#isUnified ? "anon" : "total_rss") + shared,
      cacheBytes: counterIn(text, this.#isUnified ? "file" : "total_cache") - shared,
    };
  }

  /** Resolves once all processes are in that state. @throws Error if they cannot be frozen; they then run on. */
  async setFrozen(isFrozen: boolean): Promise<void> {
    const folder = this.#freezer;
    if (folder === undefined) throw new Error("This machine has no cgroup freezer.");
    const [file, frozen, thawed] = this.#isUnified
      ? (["cgroup.freeze", "1", "0"] as const)
      : (["freezer.state", "FROZEN", "THAWED"] as const);
    const hasFrozen = (): boolean =>
      this.#isUnified ? counter(folder, "cgroup.events", "frozen") === 1 : read(folder, file).trim() === frozen;
    for (let wait = 1; isFrozen && wait < MAX_FREEZE_WAIT_MS; wait *= 2) {
      // Version 1 can miss a process that is being created, unless the request is repeated.
      writeFileSync(join(folder, file), frozen);
      await sleep(wait);
      if (hasFrozen()) return;
    }
    writeFileSync(join(folder, file), thawed);
    if (isFrozen) throw new Error("A container's processes did not freeze.");
  }

  pids(): string[] {
    return read(this.#pids[0], "cgroup.procs").match(/\d+/g) ?? [];
  }
}
