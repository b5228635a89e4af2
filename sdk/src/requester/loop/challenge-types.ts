import type { ChallengeOptions } from "../verify/challenge.ts";
import type { WrongResult } from "../verify/options.ts";
import type { VerifyProgress } from "../verify/verify.ts";

/** What one challenge needs at most, in wei of the native token. The bonds of a successful challenge are refunded. */
export type ChallengeCost = Readonly<Record<"bonds" | "gas" | "total", bigint>>;

export interface ChallengePolicy extends Pick<ChallengeOptions, "play"> {
  /** Wei of the native token for challenges. Default: no limit on the local chain, 1 CON for gas and lost bonds on a private network, else 0. */
  readonly maxCoins?: bigint | undefined;
  /** Asked once per job about challenges that `maxCoins` does not cover. The signal aborts when it is too late. */
  readonly approve?:
    | ((request: { results: readonly WrongResult[]; cost: ChallengeCost; signal: AbortSignal }) => Promise<boolean>)
    | undefined;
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
