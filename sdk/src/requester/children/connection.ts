import type { Client } from "../../client/client.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import type { EstimateOptions, MapOptions } from "../options.ts";
import type { Estimate } from "../plan/estimate.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import type { LoadedProgram, Program } from "../plan/program.ts";
import type { JobView } from "../types/job-view.ts";

interface Prepared {
  readonly spec: JobSpec;
  readonly hint: string;
}

/** What a job needs of a `Conun` to post child jobs. */
export interface ChildPoster {
  load(program: Program, signal?: AbortSignal): Promise<LoadedProgram>;
  estimate(program: LoadedProgram, inputs: TaskInputs, options: EstimateOptions): Promise<Estimate>;
  prepare(program: LoadedProgram, inputs: TaskInputs, options: MapOptions): Promise<Prepared>;
  submit(job: Prepared, options: Pick<MapOptions, "prepaid" | "maxFeePerGas">): Promise<JobView>;
}

export interface Connection extends ChildPoster {
  find(key: string, options: AbortOptions): Promise<JobView | undefined>;
  attach(jobId: JobId, options: AbortOptions & { readonly fromBlock: number }): Promise<JobView>;
  withReposts(job: JobView, options: MapOptions): Promise<JobView>;
}

export const connections: WeakMap<Client, Connection> = new WeakMap();
