import { cpuStopwatch } from "@conun/vm/internal";

/** Seconds that {@link sort} takes on an ordinary thread: one core of the server on which `ORDINARY_STEPS` was measured. */
const ORDINARY_SECONDS = 0.0045;
/** A machine counts as at most this many times faster or slower. */
const FARTHEST = 2;
/** The benchmark varies this much on one busy machine, so only a difference beyond that counts. */
const NOISE = 1.4;
/** The first rounds run unoptimised. The others are timed together, because CPU time advances in ticks of milliseconds. */
const ROUNDS = { warming: 3, timed: 10 } as const;
const VALUES = 32_768;
const GAPS = [8859, 3937, 1750, 701, 301, 132, 57, 23, 10, 4, 1];

/** How many times as fast as an ordinary thread this machine is now. Takes about 50 ms. */
export function machineFactor(): number {
  const values = new Int32Array(VALUES);
  const run = (rounds: number): void => {
    for (let round = 0; round < rounds; round++) {
      for (let i = 1; i < VALUES; i++)
        values[i] = Math.imul((values[i - 1] as number) + round, 1_664_525) + 1_013_904_223;
      sort(values);
    }
  };
  run(ROUNDS.warming);
  const stopwatch = cpuStopwatch();
  run(ROUNDS.timed);
  const seconds = stopwatch() / ROUNDS.timed;
  // A coarse clock may show no time at all.
  return seconds > 0 ? discounted(ORDINARY_SECONDS / seconds) : 1;
}

/** The part of a measured ratio of speeds that is beyond noise, within the limits. */
export function discounted(ratio: number): number {
  const clamped = (value: number, bound: number): number => Math.min(bound, Math.max(1 / bound, value));
  return clamped(ratio / clamped(ratio, NOISE), FARTHEST);
}

/** Shell sort: loads, stores and unpredictable branches. The built-in sort differs between engines and systems. */
function sort(values: Int32Array): void {
  for (const gap of GAPS) {
    for (let i = gap; i < values.length; i++) {
      const value = values[i] as number;
      let at = i;
      for (; at >= gap && (values[at - gap] as number) > value; at -= gap) values[at] = values[at - gap] as number;
      values[at] = value;
    }
  }
}
