import type { Client } from "../../client/client.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import type { EstimateOptions, MapOptions } from "../options.ts";
import type { CostEstimate } from "../plan/cost.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import type { LoadedProgram, Program } from "../plan/program.ts";
import type { JobView } from "../types/job-view.ts";

interface Prepared {
  readonly spec: JobSpec;
  readonly hint: string;
}

/** What a job needs of a `Conun` to post its trial and its checks. */
export interface Connection {
  find(key: string, options: AbortOptions): Promise<JobView | undefined>;
  load(program: Program, signal?: AbortSignal): Promise<LoadedProgram>;
  estimate(program: LoadedProgram, inputs: TaskInputs, options: EstimateOptions): Promise<CostEstimate>;
  prepare(program: LoadedProgram, inputs: TaskInputs, options: MapOptions): Promise<Prepared>;
  submit(job: Prepared, options: Pick<MapOptions, "prepaid" | "maxFeePerGas">): Promise<JobView>;
}

export const connections: WeakMap<Client, Connection> = new WeakMap();
