import { HEARTBEAT_SECONDS, LOAD_HISTORY_SECONDS, type LoadHistory, type MachineLoad } from "@conun/sdk/internal/pools";
import { LRUCache } from "lru-cache";

/** Operators that are remembered, which is twice a full pool, and the least time between two samples of one. */
export const LOAD_LIMITS = { operators: 512, spacingMs: (HEARTBEAT_SECONDS * 1000) / 2 } as const;

interface Sample extends MachineLoad {
  /** Unix milliseconds. */
  readonly at: number;
}

interface LoadBookOptions {
  /** Unix milliseconds. */
  readonly now: () => number;
  /** While anybody can read from this service, it neither keeps nor tells any load. */
  readonly isOpenNetwork?: (() => boolean) | undefined;
}

/** The last hour of each machine's CPU and memory use. It is never written to disk. */
export class LoadBook {
  readonly #options: LoadBookOptions;
  /** By operator in lower case. Each one's oldest sample is its first. */
  readonly #samples = new LRUCache<string, readonly Sample[]>({ max: LOAD_LIMITS.operators });

  constructor(options: LoadBookOptions) {
    this.#options = options;
  }

  record(operator: string, load: MachineLoad): void {
    if (this.#options.isOpenNetwork?.()) return;
    const at = this.#options.now();
    const kept = this.#within(operator, LOAD_HISTORY_SECONDS, at);
    if (at - (kept.at(-1)?.at ?? Number.NEGATIVE_INFINITY) < LOAD_LIMITS.spacingMs) return;
    this.#samples.set(operator, [...kept, { ...load, at }]);
  }

  historyOf(operator: string, seconds: number): LoadHistory | undefined {
    if (this.#options.isOpenNetwork?.()) return undefined;
    const now = this.#options.now();
    const samples = this.#within(operator, seconds, now);
    const last = samples.at(-1);
    return (
      last && {
        threads: last.threads,
        totalMib: last.totalMib,
        samples: samples.map(({ at, cpuPercent, usedMib }) => [Math.round((now - at) / 1000), cpuPercent, usedMib]),
      }
    );
  }

  /** Samples lie in the future after the clock was set back. */
  #within(operator: string, seconds: number, now: number): Sample[] {
    return (this.#samples.peek(operator) ?? []).filter(({ at }) => at <= now && now - at <= seconds * 1000);
  }
}
