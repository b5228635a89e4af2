import type { Client } from "../client/client.ts";
import { asOperation, iterateAsOperation } from "../outages/operation.ts";
import type { Storages } from "../storage/storages.ts";
import type { Reposts } from "./children/repost/reposts.ts";
import { Job } from "./job.ts";
import type { TaskResult } from "./track/outputs.ts";
import type { Settled } from "./types/bill.ts";
import type { SettleOptions } from "./types/job-view.ts";
import type { ResultsOptions } from "./types/results-options.ts";

/** The same job, whose tasks that ran out of steps get their results from a second one. */
export class RepostingJob extends Job {
  readonly #reposts: Reposts;

  constructor(client: Client, storages: Storages, job: Job, repostsOf: (job: Job) => Reposts) {
    super(client, storages, ...Job.originOf(job));
    this.#reposts = repostsOf(this);
  }

  override results(options: ResultsOptions = {}): AsyncGenerator<TaskResult, void, undefined> {
    return iterateAsOperation(options, this.#reposts.results(super.results(options), options));
  }

  override async settle(options: SettleOptions = {}): Promise<Settled> {
    return asOperation(options, async () => this.#reposts.settle(await super.settle(options), options));
  }
}
