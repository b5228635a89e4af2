import type { JobId } from "../../protocol/primitives.ts";

/** What becomes of tasks that ran out of steps. */
export type Repost = {
  /** Their numbers in the job. */
  readonly tasks: readonly number[];
} & (
  | {
      readonly kind: "posted";
      readonly jobId: JobId;
      /** Their new limit. */
      readonly steps: bigint;
    }
  /** They did not end here either, or could not be run here. */
  | { readonly kind: "endless" }
  | {
      readonly kind: "tooDear";
      /** Wei of CON that they need, and that the budget has left. */
      readonly needed: bigint;
      readonly left: bigint;
    }
);
