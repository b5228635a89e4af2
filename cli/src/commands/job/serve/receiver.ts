/** Receives the result of a job of one task, over any number of attempts. */
import { createHash } from "node:crypto";
import { failure, type Job, progressOf, type TaskResult } from "@conun/sdk";
import { isAllRevealed, mayBeLeased } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import { survivingOutages } from "../../../outages.ts";
import { disputedFailure } from "../results/guarantee.ts";
import { outcome, requireAllOk } from "../results/results.ts";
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
  readonly onDelivered: () => void;
}

const digestOf = ({ kind, code, output }: TaskResult): string =>
  createHash("sha256").update(`${kind} ${code} `).update(output).digest("hex");

export class Receiver implements Followed {
  isArriving = false;
  readonly #parts: ReceiverParts;
  /** The digest of the result that was delivered. */
  #delivered: string | undefined;

  constructor(parts: ReceiverParts) {
    this.#parts = parts;
  }

  async isFinished(signal: AbortSignal): Promise<boolean> {
    return isAllRevealed(progressOf(await this.#parts.job.state({ signal }), Number.NEGATIVE_INFINITY));
  }

  /** @throws As `job get`; ConunError RESULTS_UNVERIFIED if the chain has another result than the delivered one. */
  follow(signal: AbortSignal): Promise<void> {
    return survivingOutages((context) => this.#follow(context))({ ...this.#parts.context, signal });
  }

  async #follow(context: Context): Promise<void> {
    const { conun, job, options } = this.#parts;
    const { signal } = context;
    const deliversEarly = options.check === 0 && (await mayBeLeased(job.client, job.spec));
    let last: TaskResult | undefined;
    const write = async (result: TaskResult): Promise<void> => {
      this.isArriving = true;
      last = result;
      if (this.#delivered !== undefined) return;
      await saveResult(context, options.out, result);
      if (deliversEarly && outcome(result) === "ok") this.#deliver(result);
    };
    // A trusted lab streams results only under its default checks, which spare a job of one task.
    const { check: _, ...byDefault } = options;
    const settings = { ...(deliversEarly ? byDefault : options), final: false };
    using screen = new JobScreen(context, conun);
    const summary = await showRun(screen, conun, job, { streams: true, write }, settings);
    if (last === undefined) throw await job.unsolved(1, { signal });
    if (this.#delivered !== undefined && this.#delivered !== digestOf(last)) {
      const message = `The chain records another result for job ${job.id} than the streamed one that was delivered.`;
      throw failure("RESULTS_UNVERIFIED", message, { hint: "Do not rely on it, or on what was computed from it." });
    }
    const disputed = disputedFailure(job.id, summary);
    if (disputed !== undefined) throw disputed;
    requireAllOk([last]);
    if (this.#delivered === undefined) this.#deliver(last);
  }

  #deliver(result: TaskResult): void {
    this.#delivered = digestOf(result);
    this.#parts.onDelivered();
  }
}
