import type { Client } from "../../client/client.ts";
import type { WriteOptions } from "../../client/write.ts";
import type { Address } from "../../protocol/primitives.ts";
import type { EstimateOptions, MapOptions } from "../options.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import type { LoadedProgram } from "../plan/program.ts";
import type { FollowedJob } from "../submit/early.ts";
import type { PreparedJob } from "../submit/prepare.ts";
import type { JobView } from "../types/job-view.ts";
import type { LongRun, LongRunOptions, StartLongRunOptions } from "../types/long-run.ts";

/** What a user asks for. */
export interface Work {
  readonly program: LoadedProgram;
  /** Called once, and with a recovery up to twice. */
  readonly inputs: () => TaskInputs;
  readonly options: EstimateOptions;
}

/** How to post a job. */
export interface SubmitOptions extends WriteOptions {
  /** Whether its budget comes out of the account's prepaid balance, and what is left goes back there. By default as it was prepared. */
  readonly prepaid?: boolean | undefined;
}

export type Submission = Pick<
  PreparedJob,
  "spec" | "hint" | "seed" | "tried" | "trial" | "runBudget" | "checkpoints" | "comparing" | "payment"
> & {
  /** @internal As in {@link PreparedJob}. */
  readonly watchesFirstTasks?: boolean | undefined;
};

export type Posted = JobView & Pick<FollowedJob, "fund">;

/** The methods of `Conun` that posting uses. */
export interface Poster<Job extends Posted> {
  readonly client: Client;
  balance(address: Address): Promise<bigint>;
  find(key: string, options: MapOptions): Promise<Job | undefined>;
  isSameWork(job: Submission, program: LoadedProgram, inputs: TaskInputs, options: MapOptions): Promise<boolean>;
  prepare(program: LoadedProgram, inputs: TaskInputs, options: MapOptions): Promise<PreparedJob>;
  submit(job: Submission, options: SubmitOptions): Promise<Job>;
  resume(job: Submission, options: MapOptions): Promise<Job | undefined>;
  longRun(job: Job, options: LongRunOptions): Promise<LongRun | undefined>;
  startLongRun(job: Job, options: StartLongRunOptions): Promise<LongRun>;
}
