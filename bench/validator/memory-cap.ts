// A memory cgroup for the processes of a benchmark. It needs Linux, and root or a delegated cgroup.
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

export interface MemoryCap extends AsyncDisposable {
  /** Words that, put before a command, run it and all its children under the cap. */
  readonly prefix: readonly [string, ...string[]];
  /** Without the page cache, which the kernel frees when the cap is reached. */
  usedBytes(): number;
  /** Processes that the kernel has killed for lack of memory. */
  kills(): number;
}

const ROOT = "/sys/fs/cgroup";
const FILES = {
  v1: { limit: "memory.limit_in_bytes", swap: "memory.memsw.limit_in_bytes", events: "memory.oom_control" },
  v2: { limit: "memory.max", swap: "memory.swap.max", events: "memory.events" },
} as const;

/** Below this process's own cgroup. Version 2 allows no controllers below one with processes, so there it is beside it. */
function parentOf(cgroups: string): { readonly version: keyof typeof FILES; readonly parent: string } {
  const own = /^\d+:(?:[^:]*,)?memory(?:,[^:]*)?:(.*)$/m.exec(cgroups)?.[1];
  if (own !== undefined) return { version: "v1", parent: join(ROOT, "memory", own) };
  return { version: "v2", parent: join(ROOT, dirname(/^0::(.*)$/m.exec(cgroups)?.[1] ?? "/")) };
}

/** @throws If this system or user cannot set a cap. */
export function capMemory(bytes: number): MemoryCap {
  const { version, parent } = parentOf(readFileSync("/proc/self/cgroup", "utf8"));
  const path = join(parent, `conun-bench-${process.pid}`);
  const { limit, swap, events } = FILES[version];
  const read = (file: string): string => readFileSync(join(path, file), "utf8");
  const figure = (file: string, name: string): number =>
    Number(RegExp(`^${name} (\\d+)`, "m").exec(read(file))?.[1] ?? 0);
  mkdirSync(path);
  try {
    writeFileSync(join(path, limit), String(bytes), { flag: "r+" });
    if (existsSync(join(path, swap))) writeFileSync(join(path, swap), version === "v1" ? String(bytes) : "0");
  } catch (error) {
    rmdirSync(path);
    throw error;
  }
  return {
    prefix: ["sh", "-c", 'echo $$ > "$0" && exec "$@"', join(path, "cgroup.procs")],
    usedBytes: () => figure("memory.stat", version === "v1" ? "rss" : "anon") + figure("memory.stat", "shmem"),
    kills: () => figure(events, "oom_kill"),
    async [Symbol.asyncDispose]() {
      // Children end a moment after their parent.
      for (let tries = 0; read("cgroup.procs") !== "" && tries < 100; tries++) await sleep(100);
      rmdirSync(path);
    },
  };
}
