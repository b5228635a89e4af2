import type { ConunError } from "../../errors/error.ts";
import type { Storages } from "../../storage/storages.ts";
import { Job, type ResultsOptions } from "../job.ts";
import type { TaskResult } from "../track/outputs.ts";

type ReadResults = (options: ResultsOptions) => AsyncGenerator<TaskResult, void, undefined>;

/** The job of a step whose results are not simply the outputs that the chain has accepted for it. */
export class StepJob extends Job {
  /** Why no other job may read its results. */
  readonly refusal: (signal?: AbortSignal) => Promise<ConunError | undefined>;
  readonly #read: ReadResults;

  constructor(job: Job, storages: Storages, read: ReadResults, refusal: StepJob["refusal"]) {
    super(job.client, storages, ...Job.originOf(job));
    this.#read = read;
    this.refusal = refusal;
  }

  override results(options: ResultsOptions = {}): AsyncGenerator<TaskResult, void, undefined> {
    return this.#read(options);
  }
}
