import type { Hex } from "@conun/sdk";
import { inputRegion, outputRoot, parseInputRegion, type ResultLeaf } from "@conun/vm";
import type { WorkerModules } from "@conun/worker-node/internal";
import pTimeout from "p-timeout";

/** Makes of a task's input region the one that a forger runs the program on. */
export type Swap = (region: Uint8Array) => Uint8Array;

/** What a lazy worker reads: the first half of a task's standard input. */
export const firstHalf: Swap = (region) => {
  const { stdin, args, seed } = parseInputRegion(region);
  return inputRegion({ stdin: stdin.subarray(0, stdin.length >> 1), args, seed });
};

/** How long an honest task waits for a forger that has not begun yet. */
const PATIENCE_MS = 2_000;

/** A forger: it runs programs on other inputs than it was asked to, and claims that what comes out is right. */
export class Forger {
  readonly swap: Swap;
  readonly #leaves = new Map<string, ResultLeaf>();
  readonly #begun = Promise.withResolvers<void>();
  #hasBegun = false;

  constructor(swap: Swap) {
    this.swap = swap;
  }

  /** What makes a worker a forger; its games are played by `denial.ts`. */
  readonly modules: WorkerModules = {
    disputes: false,
    execute: (honest) => async (task, signal) => {
      this.#hasBegun = true;
      this.#begun.resolve();
      const outcome = await honest({ ...task, input: this.swap(task.input) }, signal);
      const { kind, code, output, steps } = outcome;
      const taskIndex = Number(task.index);
      const leaf = { taskIndex, kind, code, outputRoot: outputRoot(output), outputLength: output.length, steps };
      this.#leaves.set(`${task.jobId}/${taskIndex}`, leaf);
      return outcome;
    },
  };

  /** Has honest workers leave it something of a small job, however slow it is to begin. */
  readonly neighbours: WorkerModules = {
    execute: (honest) => async (task, signal) => {
      if (!this.#hasBegun) await pTimeout(this.#begun.promise, { milliseconds: PATIENCE_MS, message: false, signal });
      return honest(task, signal);
    },
  };

  /** What it says of so many tasks of a job from one on; less where it did not run them all. */
  leaves(jobId: Hex, first: number, count: number): ResultLeaf[] {
    return Array.from({ length: count }, (_, i) => this.#leaves.get(`${jobId}/${first + i}`) ?? []).flat();
  }
}
