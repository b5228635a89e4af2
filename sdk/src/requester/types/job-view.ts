import type { Client } from "../../client/client.ts";
import type { WriteOptions } from "../../client/write.ts";
import type { ConunError } from "../../errors/error.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import type { Guarantee } from "../../runtimes/guarantee.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { JobManifest } from "../../storage/codec/manifest.ts";
import type { InputsReader } from "../../storage/read/inputs.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import type { ClaimOptions } from "../settle/claims.ts";
import type { JobReceipt } from "../settle/receipt.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { Progress } from "../track/progress.ts";
import type { WaitOptions } from "../track/waiting.ts";
import type { Accused } from "../verify/challenge.ts";
import type { Contestable } from "../verify/contest.ts";
import type { Recheck } from "../verify/recheck.ts";
import type { VerifyOptions } from "../verify/verify.ts";
import type { Cancelled, Settled } from "./bill.ts";
import type { LongRun } from "./long-run.ts";
import type { ResultsOptions } from "./results-options.ts";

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
  guarantee(options?: AbortOptions): Promise<Guarantee>;
  longRun(options?: AbortOptions): Promise<LongRun | undefined>;
  receipt(options?: AbortOptions): Promise<JobReceipt>;
  contestable(found: Pick<Recheck, "task" | "batch" | "root" | "isEqual">): Promise<readonly Contestable[]>;
  challenge(
    results: readonly Accused[],
    options: Pick<VerifyOptions, "atOnce" | "play" | "onProgress" | "signal">,
  ): Promise<unknown>;
  leave(options?: WriteOptions & { readonly closeOnly?: boolean }): Promise<void>;
  cancel(options?: ClaimOptions & { readonly now?: boolean }): Promise<Cancelled>;
  settle(options?: SettleOptions): Promise<Settled>;
}

export type SettleOptions = WaitOptions & ClaimOptions & { readonly checks?: boolean };
