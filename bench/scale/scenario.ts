// What one run of the benchmark does, and what it measures.
import { runIsolated } from "../lib/isolated.ts";
import type { BenchContext } from "../lib/report.ts";

export interface Scenario {
  readonly workers: number;
  readonly threads: number;
  readonly tasks: number;
  /** Mean duration of a task. */
  readonly seconds: number;
  /** Whether durations are log-normal; otherwise they are within 10 % of the mean. */
  readonly heavyTail?: boolean;
  /** Workers that are five times slower. */
  readonly slow?: number;
  /** Workers that are killed in the middle of their second task. */
  readonly killed?: number;
  /** Tasks of another requester's job, which starts 30 seconds later. The run then measures that job. */
  readonly smallJob?: number;
  /** Whether the run goes on until every batch is paid, so that it has a {@link Measured.bill}. */
  readonly isBilled?: boolean;
  /** Whether the workers share the chain's answers. That saves CPU time, but their traffic is then not a real worker's. */
  readonly sharesReads?: boolean;
  /** Whether time passes as it does for everybody; otherwise it stands still during computing and I/O. */
  readonly wallClock?: boolean;
  /** A running private network, and a key with CON there. Without it, a development chain stands in. */
  readonly validator?: { readonly url: string; readonly key: string };
  /** Whether progress, the commands' output and the workers' warnings go to standard error. */
  readonly trace?: boolean;
}

/** What the requester has paid, with audits, bought checks and fees. */
export interface Bill {
  readonly con: number;
  /** The same for one result of each task. */
  readonly uncheckedCon: number;
  readonly auditedBatches: number;
  readonly boughtTasks: number;
}

export interface Measured {
  /** From the command's start until all files are written and checked. */
  readonly seconds: number;
  /** What all tasks take on one thread. */
  readonly threadSeconds: number;
  readonly postedSeconds: number;
  /** Time that workers computed beyond the tasks, the audits and the bought checks, over the tasks' time. */
  readonly duplicateShare: number;
  /** Median of a batch's challenge window over the mean duration of a task. */
  readonly windowOverTask: number;
  readonly rpcBytesPerWorkerSecond: number;
  readonly storageBytesPerTask: number;
  readonly gasPerTask: number;
  /** CON that is bonded for one batch, and the tasks of a batch. */
  readonly bond: number;
  readonly batchSize: number;
  readonly bill?: Bill;
}

export const measure = (scenario: Scenario, context: BenchContext): Promise<Measured> =>
  runIsolated(new URL("./main.ts", import.meta.url), scenario, context);

/** Just below the five minutes after which a default worker stops a task. */
const LONGEST_MS = 290_000;

/** Milliseconds of each task; the same in every run. */
export function durationsOf(
  { seconds, heavyTail = false }: Pick<Scenario, "seconds" | "heavyTail">,
  tasks: number,
): number[] {
  // Multiples of an irrational number cover the unit interval evenly.
  const uniform = (task: number, step: number): number => (0.5 + task * step) % 1;
  const normal = (task: number): number =>
    Math.sqrt(-2 * Math.log(1 - uniform(task, Math.SQRT2))) * Math.cos(2 * Math.PI * uniform(task, Math.E));
  const weights = Array.from({ length: tasks }, (_, task) =>
    heavyTail ? Math.exp(normal(task)) : 0.9 + 0.2 * uniform(task, Math.SQRT2),
  );
  const mean = weights.reduce((sum, weight) => sum + weight, 0) / tasks;
  return weights.map((weight) => Math.min(LONGEST_MS, Math.round((1000 * seconds * weight) / mean)));
}
