import { availableParallelism, cpus } from "node:os";

/** How many items run at once. */
export interface Concurrency {
  /** This many always run. */
  readonly min: number;
  /** Up to this many run while the processors have idle time: most integration tests wait for blocks. */
  readonly max: number;
  /** Milliseconds between two calls of `hasIdleCpu`; each may start one more item. */
  readonly intervalMs: number;
  hasIdleCpu(): boolean;
}

/** A bound for machines with many cores: a test process with its servers takes about a gigabyte. */
const MAX_JOBS = 12;

/** @param jobs The value of `--jobs`. */
export function concurrencyOf(jobs: string | undefined, cores = availableParallelism()): Concurrency {
  if (jobs !== undefined && !/^[1-9]\d*$/.test(jobs)) throw new Error(`--jobs takes a positive integer, not "${jobs}"`);
  const limit = (count: number): number => Number(jobs ?? Math.min(count, MAX_JOBS));
  return { min: limit(cores + 1), max: limit(4 * cores), intervalMs: 2000, hasIdleCpu: idleCpuProbe(0.3) };
}

/** Runs items in their order, several at once. Starts no further item once `run` has returned false. */
export function runQueue<T>(
  items: readonly T[],
  limits: Concurrency,
  run: (item: T) => Promise<boolean>,
): Promise<void> {
  const waiting = [...items];
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  let running = 0;
  const fill = (target: number): void => {
    for (const item of waiting.splice(0, Math.max(0, target - running))) {
      running++;
      run(item).then((proceed) => {
        running--;
        if (!proceed) waiting.length = 0;
        fill(limits.min);
      }, reject);
    }
    if (running === 0) resolve();
  };
  const timer = setInterval(() => {
    if (limits.hasIdleCpu()) fill(Math.min(running + 1, limits.max));
  }, limits.intervalMs);
  fill(limits.min);
  return promise.finally(() => clearInterval(timer));
}

/** Returns a function that tells whether at least `cores` were idle, on average, since its last call. */
function idleCpuProbe(cores: number): () => boolean {
  const sample = (): readonly [number, number] => [cpus().reduce((sum, { times }) => sum + times.idle, 0), Date.now()];
  let last = sample();
  return () => {
    const [idleMs, at] = last;
    last = sample();
    return last[0] - idleMs >= cores * (last[1] - at);
  };
}
