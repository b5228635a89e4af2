// What the core's routes ask of a group of services, and of a lab's checkpoints.
import type { Claim } from "@conun/sdk/internal/pools";
import type { Hex } from "@conun/vm";
import type { CID } from "multiformats/cid";

/** `JOB/iCHUNK` or `JOB/oBATCH`. */
export const PART = /^0x[0-9a-f]{64}\/[io]\d{1,6}$/;

/** An owner's request to free parts of one job. Each lists all parts so far, so the longest one counts. */
export interface Release {
  readonly parts: readonly string[];
  readonly time: number;
  readonly signature: string;
}

/** The other services of a group. */
export interface ServiceGroup {
  findResult(root: string, signal: AbortSignal): Promise<string>;
  findBlock(cid: CID, signal: AbortSignal): Promise<Uint8Array>;
  /** Undefined unless the group reads the chain, and so knows who pays for content. */
  readonly funding:
    | {
        renew(cid: string): void;
        release(release: Release): Promise<void>;
        mayAddFiles(job: string, worker: (Claim & { readonly signer: Hex | undefined }) | undefined): Promise<boolean>;
      }
    | undefined;
}

/** The checkpoints that the workers of a lab have sent. */
export interface StoredCheckpoints {
  readonly copies: { free(owner: string, which: { readonly job: string }): Promise<number> };
}
