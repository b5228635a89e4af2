import type { ChallengeOptions } from "../verify/challenge.ts";
import type { WrongResult } from "../verify/options.ts";
import type { VerifyProgress } from "../verify/verify.ts";

/** What one challenge needs at most, in wei of the native token. The bonds of a successful challenge are refunded. */
export type ChallengeCost = Readonly<Record<"bonds" | "gas" | "total", bigint>>;

export interface ChallengePolicy extends Pick<ChallengeOptions, "play"> {
  /** Wei of the native token for all bonds and gas. By default, challenges go on until they have lost the job's budget. */
  readonly maxCoins?: bigint | undefined;
}

export type ChallengeNews =
  | { readonly type: "challenging"; readonly results: readonly WrongResult[]; readonly cost: ChallengeCost }
  | { readonly type: "dispute"; readonly progress: VerifyProgress }
  | { readonly type: "challenged"; readonly results: readonly WrongResult[]; readonly refuted: number }
  | {
      readonly type: "unchallenged";
      readonly results: readonly WrongResult[];
      readonly reason: "unsigned" | "limit" | "failed";
      readonly cost?: ChallengeCost;
      readonly error?: unknown;
    };
