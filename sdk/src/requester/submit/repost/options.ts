import type { JobId } from "../../../protocol/primitives.ts";

/** What becomes of tasks that ran out of steps. */
export type Repost = {
  /** Their numbers in the job. */
  readonly tasks: readonly number[];
} /** They are run here now, to know what they take. */ & (
  | { readonly kind: "measuring" }
  /** The budget is held for the other results until these are final. */
  | { readonly kind: "waiting" }
  | {
      readonly kind: "posted";
      readonly jobId: JobId;
      /** Their new limit. */
      readonly steps: bigint;
      /** Seconds from their results until these are final, if they use their whole limit. */
      readonly challengeWindow: number;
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
