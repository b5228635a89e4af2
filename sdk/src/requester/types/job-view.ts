import type { Client } from "../../client/client.ts";
import type { WriteOptions } from "../../client/write.ts";
import type { ConunError } from "../../errors/error.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { JobManifest } from "../../storage/codec/manifest.ts";
import type { InputsReader } from "../../storage/read/inputs.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { Progress } from "../track/progress.ts";
import type { ResultsOptions, WaitOptions } from "./results-options.ts";

/** The part of `Job` that is used by the modules which `Job` itself loads. */
export interface JobView {
  readonly id: JobId;
  readonly spec: JobSpec;
  readonly hint: string;
  readonly client: Client;
  state(options?: AbortOptions): Promise<JobState>;
  manifest(options?: AbortOptions): Promise<JobManifest>;
  traits(options?: AbortOptions): Promise<ProgramTraits>;
  program(options?: AbortOptions): Promise<Uint8Array>;
  inputs(options?: AbortOptions): Promise<InputsReader>;
  results(options?: ResultsOptions): AsyncIterable<TaskResult>;
  unsolved(missing: number, options?: AbortOptions): Promise<ConunError>;
  wait(options: WaitOptions & { readonly until: (progress: Progress, state: JobState) => boolean }): Promise<Progress>;
  leave(options?: WriteOptions): Promise<void>;
  settle(options?: WriteOptions & { readonly checks?: boolean }): Promise<unknown>;
}
