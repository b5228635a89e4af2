/** Receives the result of a job of one task, over any number of attempts. */
import { type Job, progressOf, type TaskResult } from "@conun/sdk";
import { isAllRevealed } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import { survivingOutages } from "../../../outages.ts";
import { disputedFailure } from "../results/guarantee.ts";
import { requireAllOk } from "../results/results.ts";
import { JobScreen } from "../track/follow.ts";
import { showRun } from "../track/run.ts";
import type { Followed } from "./followers.ts";
import type { MapArguments } from "./protocol.ts";
import { saveResult } from "./save.ts";

interface ReceiverParts {
  readonly context: Context;
  readonly conun: Conun;
  readonly job: Job;
  readonly options: MapArguments["options"];
}

export class Receiver implements Followed {
  isArriving = false;
  readonly #parts: ReceiverParts;

  constructor(parts: ReceiverParts) {
    this.#parts = parts;
  }

  async isFinished(signal: AbortSignal): Promise<boolean> {
    return isAllRevealed(progressOf(await this.#parts.job.state({ signal }), Number.NEGATIVE_INFINITY));
  }

  /** @throws As `job get`. */
  follow(signal: AbortSignal): Promise<void> {
    return survivingOutages((context) => this.#follow(context))({ ...this.#parts.context, signal });
  }

  async #follow(context: Context): Promise<void> {
    const { conun, job, options } = this.#parts;
    const { signal } = context;
    let last: TaskResult | undefined;
    const write = async (result: TaskResult): Promise<void> => {
      this.isArriving = true;
      last = result;
      await saveResult(context, options.out, result);
    };
    using screen = new JobScreen(context, conun);
    const summary = await showRun(screen, conun, job, { streams: true, write }, { ...options, final: false });
    if (last === undefined) throw await job.unsolved(1, { signal });
    const disputed = disputedFailure(job.id, summary);
    if (disputed !== undefined) throw disputed;
    requireAllOk([last]);
  }
}
