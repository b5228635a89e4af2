import type { Lock } from "@conun/contracts/internal/deploy";
import type { Address } from "@conun/sdk";
import type { Inside } from "../file.ts";
import type { ProvenState } from "../proof/state.ts";

/** Wei that a contract holds for somebody; with a lock, what that has not released. */
export interface Claim {
  /** Left out where it is known what the money is, but it is nobody's. */
  readonly owner?: Address;
  /** In words: "stake". */
  readonly what: string;
  readonly amount: bigint;
  readonly lock?: Lock;
}

/** One of CONUN's contracts at the block. */
export interface Holding extends Inside {
  readonly state: ProvenState;
  readonly chainId: number;
  readonly token: Address;
  /** Of the block, in unix seconds. */
  readonly time: bigint;
  /** Wei that it holds. */
  readonly balance: bigint;
}
