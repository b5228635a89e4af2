import type { Progress, TaskResult } from "@conun/sdk";
import type { CheckProgress, RunEvent } from "@conun/sdk/internal";
import { assuranceOf } from "@conun/sdk/internal/status";

/** Collects the results of a job's run for its buyers. */
export class JobResults {
  readonly #results: (TaskResult | undefined)[];
  readonly #ready = Promise.withResolvers<void>();
  #progress: Progress | undefined;
  #checks: CheckProgress | undefined;
  /** Whether results that have arrived may still be corrected, because a worker was found dishonest. */
  #isInDoubt = false;

  constructor(tasks: number) {
    this.#results = new Array(tasks).fill(undefined);
  }

  /** Resolves when every task has a checked result, or when the job is closed and the missing ones cannot come. */
  get ready(): Promise<void> {
    return this.#ready.promise;
  }

  /** The results that may be sold now. */
  get results(): readonly (TaskResult | undefined)[] {
    const isCertain = (one?: TaskResult): boolean => one?.check === "recomputed" || one?.check === "corrected";
    return this.#results.map((one) => (!this.#isInDoubt || isCertain(one) ? one : undefined));
  }

  /** What the checks rule out; undefined if their last report does not cover every result. */
  get assurance(): string | undefined {
    const checks = this.#checks;
    const isCovered = checks !== undefined && this.#count > 0 && checks.results >= this.#count;
    return isCovered ? assuranceOf(checks.depth).message : undefined;
  }

  see(event: RunEvent): void {
    if (event.type === "result") this.#results[event.result.index] = event.result;
    if (event.type === "progress") this.#progress = event.progress;
    if (event.type === "checks") this.#checks = event.checks;
    if (event.type === "wrong" || event.type === "complete") this.#isInDoubt = event.type === "wrong";
    if (event.type === "complete" || this.#isCutShort) this.#ready.resolve();
  }

  get #count(): number {
    return this.#results.filter((one) => one !== undefined).length;
  }

  get #isCutShort(): boolean {
    if (this.#progress?.closed !== true) return false;
    const { claimed, committed, revealed, settled } = this.#progress;
    const count = this.#count;
    return claimed + committed === 0 && count >= revealed + settled && count < this.#results.length;
  }
}
