import { closeSync, openSync, readSync, writeSync } from "node:fs";
import type { Cgroup } from "./cgroup.ts";

const scratch = Buffer.alloc(32);

/**
 * The most memory that one task has used, without the file cache, which the kernel gives up before it kills a task. The kernel's
 * high-water mark shows what happened between two samples, but includes that cache and the container's earlier tasks.
 */
export class PeakMemory {
  /** Undefined until the first sample. */
  bytes: number | undefined;
  readonly #cgroup: Cgroup;
  /** Under cgroup v2, a reset applies only to the descriptor through which it was made. Linux before 5.19 has no mark there. */
  #descriptor: number | undefined;
  #last = { mark: 0, cacheBytes: 0 };

  constructor(cgroup: Cgroup) {
    this.#cgroup = cgroup;
    const open = (flags: string): number | undefined => attempt(() => openSync(cgroup.peakFile, flags));
    this.#descriptor = open("r+") ?? open("r");
  }

  sample(): void {
    const mark = this.#mark();
    const { usedBytes, cacheBytes } = this.#cgroup.memory();
    if (Number.isNaN(usedBytes + cacheBytes)) return;
    const between = mark > this.#last.mark ? mark - Math.max(cacheBytes, this.#last.cacheBytes) : 0;
    this.bytes = Math.max(this.bytes ?? 0, usedBytes, between);
    this.#last = { mark, cacheBytes };
  }

  /** Begins another task. Before Linux 6.12, cgroup v2 refuses the reset, and the mark counts only when it rises. */
  restart(): void {
    const descriptor = this.#descriptor;
    if (descriptor !== undefined) attempt(() => writeSync(descriptor, "0\n", 0));
    this.#last = { ...this.#last, mark: this.#mark() };
    this.bytes = undefined;
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  /** NaN if there is none. */
  #mark(): number {
    const descriptor = this.#descriptor;
    const length = descriptor === undefined ? 0 : attempt(() => readSync(descriptor, scratch, 0, scratch.length, 0));
    return Number.parseInt(scratch.toString("latin1", 0, length ?? 0), 10);
  }
}

function attempt<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}
