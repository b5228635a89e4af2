/** Hands out each result of a stream once, and compares those that came straight from a worker with the chain's. */

import { trapName } from "@conun/vm/internal";
import { sha256 } from "ethers";
import type { Address } from "../../protocol/primitives.ts";
import { readNames } from "../../status/names.ts";
import { steadyNow } from "../../steady-time.ts";
import type { TaskResult as Outcome } from "../../storage/codec/outputs-bundle.ts";
import type { Job } from "../job.ts";
import { isCutOff } from "../local/short-run.ts";
import { withFailure } from "../pools/details.ts";
import { checkpointNotice } from "../pools/left-checkpoints.ts";
import { warn } from "../request/accept.ts";
import { differenceReason } from "../track/difference.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { DirectRun, StreamParts, StreamResult, StreamTask } from "./types.ts";

/** Two runs of a container differ in their time, which is no difference of the result. */
const digestOf = ({ kind, code, output }: StreamResult): string => `${kind} ${code} ${sha256(output)}`;

export class StreamDelivery {
  /** The tasks whose caller waits for a first result, by number. */
  readonly wanted: Map<number, StreamTask> = new Map();
  readonly #parts: StreamParts;

  constructor(parts: StreamParts) {
    this.#parts = parts;
  }

  async direct(task: StreamTask, run: DirectRun, outcome: Outcome): Promise<void> {
    const { kind, code, output, steps } = outcome;
    const trap = kind === "trapped" ? trapName(code) : undefined;
    const text = (): string => new TextDecoder().decode(output);
    const bare: StreamResult = { index: task.index, kind, code, trap, output, steps, check: "unchecked", text };
    const result = withFailure({ ...bare, ...differenceReason(code) }, this.#parts.program.traits);
    run.delivered = { digest: digestOf(result), steps, at: steadyNow() };
    this.wanted.delete(task.index);
    await this.#parts.onResult(result);
  }

  async recorded(task: StreamTask, job: Job, result: TaskResult): Promise<void> {
    const { index, direct } = task;
    const digest = digestOf(result);
    if (task.isWithdrawn || direct?.delivered?.digest === digest) return;
    if (direct?.delivered !== undefined) {
      const worker = (await readNames(job.client, undefined)).label(direct.holder as Address);
      // A seal's limit is close to what its results used, so a slower machine may not repeat them within it.
      const isKept = isCutOff(result) && !this.#parts.program.traits.isDeterministic;
      const recorded = isKept
        ? "a run that was out of time, so the first result is kept"
        : "another, which replaces it";
      warn(this.#parts.options, `${worker} sent a result for task ${index}, and job ${job.id} has ${recorded}.`);
      if (isKept) return;
      direct.delivered = { ...direct.delivered, digest };
    }
    if (result.checkpoint !== undefined) warn(this.#parts.options, checkpointNotice(job.id));
    this.wanted.delete(index);
    await this.#parts.onResult({ ...result, index });
  }

  fail(tasks: Iterable<StreamTask>, error: unknown): void {
    for (const task of tasks) if (this.withdraw(task)) this.#parts.onFailed(task.index, error);
  }

  /** @returns False if the task has had its result or its failure. */
  withdraw(task: StreamTask): boolean {
    const wasWanted = this.wanted.delete(task.index);
    task.isWithdrawn ||= wasWanted;
    return wasWanted;
  }
}
