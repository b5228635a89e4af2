import { randomInt } from "node:crypto";
import { checksFor } from "../../requester/verify/confidence.ts";
import type { Run } from "./check-job.ts";
import type { Checking } from "./check-options.ts";

/** One task in 50 is checked. The sample lies in the job's first three quarters, so that its checks end in time. */
export const SAMPLE = { tasks: 50, stride: 37, first: 18 } as const;

/** Chooses the results that another machine repeats. */
export interface Sample {
  /** Whether to check a result that has just arrived. */
  draws(run: Run): boolean;
  /** Those to check after the last result. */
  takeRest(): Run[];
}

export const NO_SAMPLE: Sample = { draws: () => false, takeRest: () => [] };

/**
 * @param from The position of the first result that may be drawn.
 * @param count How many tasks the job has so far.
 */
export function defaultSample(from: number, count: () => number): Sample {
  const machines = new Set<string>();
  let drawn = 0;
  const draws = ({ number, received }: Run): boolean => {
    machines.add(received.machine);
    if (number % SAMPLE.stride !== SAMPLE.first || received.position < from || machines.size < 2) return false;
    if (drawn >= Math.floor(count() / SAMPLE.tasks)) return false;
    drawn++;
    return true;
  };
  return { ...NO_SAMPLE, draws };
}

/** The share of each machine's results, rounded up. A confidence adds a uniform sample of its other results. */
export function requestedSample({ share = 1 / SAMPLE.tasks, confidence }: Checking): Sample {
  const size = confidence === undefined ? 0 : checksFor(confidence);
  const machines = new Map<string, { results: number; drawn: number; reservoir: Run[] }>();
  const draws = (run: Run): boolean => {
    const own = machines.get(run.received.machine) ?? { results: 0, drawn: 0, reservoir: [] };
    machines.set(run.received.machine, own);
    if (own.drawn < share * ++own.results) {
      own.drawn++;
      return true;
    }
    const place = own.reservoir.length < size ? own.reservoir.length : randomInt(own.results - own.drawn);
    if (place < size) own.reservoir[place] = run;
    return false;
  };
  return { draws, takeRest: () => [...machines.values()].flatMap(({ reservoir }) => reservoir.splice(0)) };
}
