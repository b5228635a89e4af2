import type { Hex } from "@conun/vm";
import { type Signer, type TypedDataDomain, verifyTypedData } from "ethers";
import { storageError } from "../errors.ts";

/**
 * A job whose outputs a storage takes from the job's workers although they do not have its token: what the storage
 * has to know of the specification, told by somebody who has the token.
 */
export interface ExpectedJob {
  readonly jobId: Hex;
  /** Where the job stands: what a worker signs is bound to both. */
  readonly chainId: number;
  readonly market: Hex;
  /** CID of the job's manifest, which this storage keeps. Once it is unpinned, nothing more is taken. */
  readonly manifest: string;
  readonly taskCount: number;
  readonly batchSize: number;
  /** Most bytes that a task may write: `limits.outputBytes` of the specification. */
  readonly outputBytes: number;
  /** Unix time in seconds by which the last batch is settled, unless a game waits in its worker's queue. */
  readonly ends: number;
  /** Unix time in seconds until which the job's material and outputs are kept; the service may cut what is after `ends`. */
  readonly until: number;
}

/** Outputs of one assignment that are handed to a storage. */
export interface OutputsPush {
  readonly jobId: Hex;
  readonly batch: number;
  readonly slot: number;
  readonly turn: number;
  /** CID of the outputs bundle. */
  readonly cid: string;
}

/** Where a push belongs: part of what is signed. */
export type PushDomain = Pick<ExpectedJob, "chainId" | "market">;

/** Header that carries the signature of a push. */
export const SIGNATURE_HEADER = "x-conun-signature";

const FIELDS = { jobId: "bytes32", batch: "uint256", slot: "uint256", turn: "uint256", cid: "string" };
const TYPES = { Outputs: Object.entries(FIELDS).map(([name, type]) => ({ name, type })) };

const domainOf = ({ chainId, market }: PushDomain): TypedDataDomain => ({
  name: "CONUN storage",
  version: "1",
  chainId,
  verifyingContract: market,
});

/** The operator's signature under a push (EIP-712; `docs/design/formats.md`, section 8). Throws what the signer throws. */
export async function signPush(push: OutputsPush, domain: PushDomain, signer: Signer): Promise<string> {
  return signer.signTypedData(domainOf(domain), TYPES, { ...push });
}

/** Who signed a push. Throws StorageError `STORAGE_DENIED` if the signature is none. */
export function signerOfPush(push: OutputsPush, domain: PushDomain, signature: string): Hex {
  try {
    return verifyTypedData(domainOf(domain), TYPES, { ...push }, signature) as Hex;
  } catch (error) {
    const hint = "Sign the push with the operator's key.";
    throw storageError("STORAGE_DENIED", `The outputs carry no valid signature in ${SIGNATURE_HEADER}.`, error, hint);
  }
}

/** Path of a push below the base address of a service. */
export function pushPath({ jobId, batch, slot, turn, cid }: OutputsPush): string {
  return `v0/jobs/${jobId}/outputs/${batch}/${slot}/${turn}/${cid}`;
}
