import type { PostedJob } from "../../client/events/jobs.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import type { FileSource } from "../../files/stored-file.ts";
import type { Executable } from "../../runtimes/runtime.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { JobView } from "../types/job-view.ts";
import type { ResultsOptions } from "../types/results-options.ts";

/** A job that rests on trust in a pool, with what its checks need of the `Job` class. */
export interface PoolJob {
  readonly job: JobView;
  readonly source: DisputeSource;
  /** Where the files of large outputs are. */
  readonly files: FileSource;
  readonly open: (posted: PostedJob) => JobView;
  /** The results of this job's batch or of a related job's, as their member has published them. */
  readonly published: (
    job: JobView,
    batch: bigint,
    signal: AbortSignal | undefined,
  ) => Promise<readonly TaskResult[] | undefined>;
  /** This job's results, as their members have published them. */
  readonly unchecked: (options: ResultsOptions) => AsyncIterable<TaskResult>;
  /** Makes a program ready to run on this machine. */
  readonly load: (program: Uint8Array, signal: AbortSignal | undefined) => Promise<Executable>;
}
