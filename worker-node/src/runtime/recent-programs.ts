import type { Storage } from "@conun/sdk/storage";

/** A smaller program is fetched and loaded in no time. */
const MIN_BYTES = 2 ** 20;
/** How many programs stay after their last job, and for how long. */
const LINGERING = { count: 2, ms: 120_000 } as const;

/**
 * Shares large programs between jobs: the segments of a long task, or maps of functions with the same imports. Only bytes that
 * this worker has checked against their CID are in here.
 */
export class RecentPrograms {
  readonly #byCid = new Map<string, WeakRef<Uint8Array>>();
  /** Oldest first. Each value releases its program. */
  readonly #lingering = new Map<Uint8Array, () => void>();

  /** A storage that gets the program with this CID from memory, as long as another job or `linger` has it there. */
  sharing(programCid: string, storage: Storage): Storage {
    const get: Storage["get"] = async (cid, options) => {
      if (cid !== programCid) return storage.get(cid, options);
      const program = this.#byCid.get(cid)?.deref() ?? (await storage.get(cid, options));
      for (const [other, bytes] of this.#byCid) if (bytes.deref() === undefined) this.#byCid.delete(other);
      if (program.length >= MIN_BYTES) this.#byCid.set(cid, new WeakRef(program));
      return program;
    };
    return Object.assign(Object.create(storage), { get }) as Storage;
  }

  /** Keeps a program in memory for a while after a job has ended, and only then releases that job's hold on it. */
  linger(program: Uint8Array, hold: Disposable): void {
    const release = (): void => {
      clearTimeout(timer);
      this.#lingering.delete(program);
      hold[Symbol.dispose]();
    };
    this.#lingering.get(program)?.();
    const timer = setTimeout(release, LINGERING.ms).unref();
    this.#lingering.set(program, release);
    if (program.length < MIN_BYTES) release();
    for (const oldest of [...this.#lingering.values()].slice(0, -LINGERING.count)) oldest();
  }
}
