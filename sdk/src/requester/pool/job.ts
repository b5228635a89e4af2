import type { Client } from "../../client/client.ts";
import type { PostedJob } from "../../client/events/jobs.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import type { Executable } from "../../runtimes/runtime.ts";
import type { Job, ResultsOptions } from "../job.ts";
import type { TaskResult } from "../track/outputs.ts";

/** A job that rests on trust in a pool, with what its checks need of the `Job` class. */
export interface PoolJob {
  readonly job: Job;
  readonly source: DisputeSource;
  readonly jobOf: (client: Client, posted: PostedJob) => Job;
  /** The results of this job's batch or of a related job's, as their member has published them. */
  readonly published: (
    job: Job,
    batch: bigint,
    signal: AbortSignal | undefined,
  ) => Promise<readonly TaskResult[] | undefined>;
  /** This job's results, as their members have published them. */
  readonly unchecked: (options: ResultsOptions) => AsyncIterable<TaskResult>;
  /** Makes a program ready to run on this machine. */
  readonly load: (program: Uint8Array, signal: AbortSignal | undefined) => Promise<Executable>;
}
