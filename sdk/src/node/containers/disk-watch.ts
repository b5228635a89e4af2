import { HostFailure } from "@conun/vm";
import { freeBytes } from "./folders.ts";

const POLL_MS = 500;
/** Measuring a task's files starts a process, so it waits until the disk has lost so much free space, or for so long. */
const REMEASURE = { bytes: 2 ** 20, ms: 5000 };
/** Below this much free space, a task's failure may be the machine's. */
export const MIN_FREE_BYTES: number = 128 * 2 ** 20;

export class DiskFull extends HostFailure {}

interface DiskUse {
  /** The space of deleted files that the container's processes hold open. */
  deletedBytes(): Promise<number>;
  /** The space of its other files. */
  namedBytes(): Promise<number>;
  limitBytes(): number;
}

/** Decides when a container's files are measured, and tells its disk limit from a full disk. */
export class DiskWatch {
  readonly #folder: string;
  readonly #use: DiskUse;
  #dueAt: number | undefined;
  #measured: { readonly at: number; readonly free: number } | undefined;

  constructor(folder: string, use: DiskUse) {
    this.#folder = folder;
    this.#use = use;
  }

  /**
   * @param deletedBytes None count at a task's end, as in a container that exits with its task.
   * @returns Whether the limit is exceeded.
   * @throws HostFailure if the disk is full.
   */
  async measure(deletedBytes = 0): Promise<boolean> {
    if (deletedBytes + (await this.#use.namedBytes()) > this.#use.limitBytes()) return true;
    if (freeBytes(this.#folder) >= MIN_FREE_BYTES) return false;
    throw new DiskFull("host-broken", `The disk of ${this.#folder} is almost full.`);
  }

  /** As {@link measure}, but false while no measurement is due. */
  async poll(): Promise<boolean> {
    const began = performance.now();
    this.#dueAt ??= began + POLL_MS;
    if (began < this.#dueAt) return false;
    this.#dueAt = Number.POSITIVE_INFINITY;
    try {
      const free = freeBytes(this.#folder);
      const last = this.#measured;
      const isRecent = last !== undefined && free >= last.free - REMEASURE.bytes && began <= last.at + REMEASURE.ms;
      if (isRecent && free >= MIN_FREE_BYTES) return false;
      this.#measured = { at: began, free };
      // In this order, a file that is deleted meanwhile is not counted twice.
      return await this.measure(await this.#use.deletedBytes());
    } catch (cause) {
      if (cause instanceof HostFailure) throw cause;
      throw new HostFailure("host-broken", `A task's files cannot be measured: ${(cause as Error).message}`, { cause });
    } finally {
      // Many files take long to count: spend at most a twentieth of the time on it.
      this.#dueAt = began + Math.max(POLL_MS, 20 * (performance.now() - began));
    }
  }
}
