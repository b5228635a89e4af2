import type { Address, Estimate, JobSpec, PreparedRepost } from "@conun/sdk";
import type { LikelySecret, Missing, RowForm, TableProblem } from "@conun/sdk/internal";
import type { ScriptLanguage } from "@conun/vm/pack";
import type { Draft, Setting } from "../../core/new-draft.ts";
import type { ScriptFailure } from "../../core/new-failure.ts";
import type { Seen } from "../../core/new-inputs.ts";
import type { SettingCause } from "../../core/new-options.ts";
import type { Output } from "../../core/outputs.ts";
import type { Network } from "../../data/network.ts";

/** What the page wants of its workshop. */
export type Wish = DraftWish | RepostWish;

/** Tasks of a job that ran out of steps are to be measured and stored as another one. */
export interface RepostWish {
  readonly wish: "repost";
  readonly network: Network;
  readonly requester: Address;
  readonly id: string;
  readonly postedBlock: number;
  readonly tasks: readonly number[];
}

export type DraftWish = {
  readonly draft: Draft;
  readonly network: Network;
  /** Changes with program and data: as long as it does not, the program is not made again. */
  readonly version: number;
  /** Under which the job is posted once. Its default seed follows from it. */
  readonly key: string;
} & (
  | { readonly wish: "try" }
  | {
      readonly wish: "store";
      readonly requester: Address;
      readonly estimate: Estimate;
      /** How the trial's tasks have read the rows of a table. */
      readonly rows: RowForm | undefined;
      /** What the results are, for whoever shows them. */
      readonly mediaType: string;
      /** Whether the job may have been posted before. */
      readonly again: boolean;
      /** The likely secrets that the user means to send. */
      readonly intended: readonly LikelySecret[];
    }
);

/** A job that is stored, and lacks nothing but its posting. */
export interface StoredJob {
  readonly spec: JobSpec;
  readonly hint: string;
}

/** A stored job as it is put to the user. */
export interface OfferedJob extends StoredJob {
  /** Wei that one challenge needs, if the account has less. */
  readonly challengeNeeds: bigint | undefined;
}

/** What was posted before under the same key: the same work, or other. */
export interface PostedBefore {
  readonly posted: string;
  readonly isSame: boolean;
}

/** What a task gave that ran here. */
export interface Tried extends Output {
  /** What it wrote to standard error. */
  readonly log: string;
  /** What was wrong, by what it wrote there. */
  readonly failure: ScriptFailure | undefined;
  readonly missing: Missing | undefined;
}

/** Why something cannot be tried or stored. */
export type Problem =
  | { readonly problem: "engine"; readonly language: ScriptLanguage }
  | { readonly problem: "setting"; readonly setting: Setting; readonly why: SettingCause }
  | { readonly problem: "inputTooLarge"; readonly path: string }
  | { readonly problem: "table"; readonly table: TableProblem }
  | { readonly problem: "dataTooLarge" | "codeTooLarge" | "noText" | "noTasks" | "noRoom" | "secrets" }
  /** The SDK says itself what is wrong. */
  | { readonly problem: "sdk"; readonly code: string; readonly message: string; readonly hint: string };

/** What the workshop tells, one thing after another, until it is done. */
export type News =
  | { readonly news: "seen"; readonly seen: Seen }
  | { readonly news: "secrets"; readonly secrets: readonly LikelySecret[] }
  | { readonly news: "engine"; readonly language: ScriptLanguage }
  | { readonly news: "running" }
  | { readonly news: "long"; readonly mostSteps: bigint }
  | { readonly news: "tried"; readonly tried: Tried }
  | { readonly news: "storing"; readonly bytes: number; readonly of: number }
  | { readonly news: "done"; readonly done: Estimate | OfferedJob | PostedBefore | PreparedRepost }
  | ({ readonly news: "failed" } & Problem);
