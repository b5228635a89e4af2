import { type CpuInfo, cpus } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";

/** Milliseconds of the past that count, and what the first look waits for. */
const WINDOW_MS = 5_000;
const FIRST_MS = 500;

/** Processor time that processes have used so far, in ms, by their id; those that have ended are missing. */
export type CpuTimes = (pids: readonly number[]) => Promise<ReadonlyMap<number, number>>;

interface Sample {
  readonly at: number;
  readonly busy: number;
  readonly own: number;
}

/** Measures how much of the processors other programs use: all that is busy, less what this worker's processes take. */
export class LoadMeter {
  readonly #timesOf: CpuTimes;
  readonly #last = new Map<number, number>();
  #own = 0;
  #samples: readonly Sample[] = [];

  constructor(timesOf: CpuTimes) {
    this.#timesOf = timesOf;
  }

  /**
   * @param moreMs CPU time so far of this worker's processes that are not in `pids`.
   * @returns The share in the last seconds, from 0 to 1.
   */
  async read(pids: readonly number[], moreMs = 0): Promise<number> {
    if (this.#samples.length === 0) {
      await this.#sample(pids, moreMs);
      await sleep(FIRST_MS);
    }
    const { processors, now } = await this.#sample(pids, moreMs);
    const [first] = this.#samples as [Sample];
    const all = (now.at - first.at) * processors;
    return Math.min(1, Math.max(0, (now.busy - first.busy - (now.own - first.own)) / all));
  }

  async #sample(
    pids: readonly number[],
    moreMs: number,
  ): Promise<{ readonly processors: number; readonly now: Sample }> {
    const times = await this.#timesOf(pids);
    for (const [pid, ms] of times) {
      this.#own += Math.max(0, ms - (this.#last.get(pid) ?? 0));
      this.#last.set(pid, ms);
    }
    for (const pid of this.#last.keys()) if (!times.has(pid)) this.#last.delete(pid);
    const processors = cpus();
    const now = { at: performance.now(), busy: busyMs(processors), own: this.#own + moreMs };
    const recent = this.#samples.filter(({ at }) => now.at - at < WINDOW_MS);
    // The last sample before the window is where it begins.
    const before = this.#samples[this.#samples.length - recent.length - 1];
    this.#samples = [...(before === undefined ? [] : [before]), ...recent, now];
    return { processors: processors.length, now };
  }
}

export function busyMs(processors: readonly CpuInfo[]): number {
  return processors.reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);
}
