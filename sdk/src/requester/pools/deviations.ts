import type { TaskResult } from "../track/outputs.ts";
import type { ClockMask } from "../verify/clock-readings.ts";
import { agreementOf, STDOUT } from "../verify/compare-stored.ts";
import { larger } from "../verify/finding.ts";
import type { PoolVerdict } from "../verify/options.ts";

type Largest = PoolVerdict["largestDifference"];

/** The built-in comparison, which remembers the largest difference that it has accepted for each task. */
export class Deviations {
  readonly #byTask = new Map<number, Largest>();

  async agree(
    a: TaskResult,
    b: TaskResult,
    tolerance: number,
    ignored: string,
    signal?: AbortSignal,
    mask?: ClockMask,
  ): Promise<boolean> {
    const agreement = await agreementOf(a, b, tolerance, ignored, signal, mask);
    if (agreement?.largest !== undefined) {
      const { path, ...deviation } = agreement.largest;
      const found = { task: a.index, ...(path !== STDOUT && { file: path }), ...deviation };
      this.#byTask.set(a.index, larger(this.#byTask.get(a.index), found));
    }
    return agreement !== undefined;
  }

  largestAmong(tasks: Iterable<number>): Largest {
    return [...tasks].reduce<Largest>((largest, task) => larger(largest, this.#byTask.get(task)), undefined);
  }
}
