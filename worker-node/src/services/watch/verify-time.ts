import { batchRange } from "@conun/sdk";
import { SLOWEST_STEPS } from "@conun/sdk/protocol";
import { LRUCache } from "lru-cache";
import { Component } from "../../component.ts";
import type { Suspect } from "../../strategy/watch.ts";
import type { Shared } from "../service.ts";
import type { Recomputed, Recomputer } from "./recomputer.ts";

/** Lengths of the slices that are tried, in usual slices. The first may be spent mostly on compiling. */
const SLICES = [1n, 4n];
/** Programs whose speed is kept. */
const KEPT = 256;

interface VerifyTimeParts extends Pick<Shared, "concurrency" | "signal"> {
  readonly recomputer: Pick<Recomputer, "slice">;
}

/** Estimates how long results take to verify on this machine. */
export class VerifyTime extends Component<VerifyTimeParts> {
  /** Steps a second, by program, the latest first. */
  readonly #speeds = new LRUCache<string, number>({ max: KEPT });

  /** The latest measured steps a second; 0 before the first measurement. */
  get speed(): number {
    return [...this.#speeds.values()][0] ?? 0;
  }

  record({ job }: Suspect, { steps, coreSeconds }: Pick<Recomputed, "steps" | "coreSeconds">): void {
    if (steps === 0n || coreSeconds <= 0) return;
    const { programId } = job.spec;
    this.#speeds.set(programId, Number(steps) / coreSeconds);
  }

  /**
   * Seconds to run a result's tasks. An estimate that does not fit always rests on a fresh slice of this very batch,
   * so a wrong one cannot keep later results from being verified.
   */
  async seconds(suspect: Suspect, fits: (seconds: number) => boolean): Promise<number> {
    const { concurrency, recomputer, signal } = this.parts;
    const { job, batch, results } = suspect;
    const { count } = batchRange(job.spec, batch.batch);
    const perCore = 1 / Math.min(count, concurrency);
    const steps = Number(results[0]?.totalSteps ?? 0n);
    const bySteps = (): number => (perCore * steps) / (this.#speeds.peek(job.spec.programId) ?? Number(SLOWEST_STEPS));
    let seconds = bySteps();
    for (const length of SLICES) {
      if (fits(seconds) || !fits(0)) break;
      const slice = await recomputer.slice(suspect, length, signal);
      this.record(suspect, slice);
      // The revealed steps are only a claim, which a forger may inflate to be skipped.
      seconds = slice.hasEnded ? Math.min(bySteps(), perCore * count * slice.coreSeconds) : bySteps();
    }
    return seconds;
  }
}
