import type { Hex } from "@conun/vm";
import { type Signer, type TypedDataDomain, verifyTypedData, Wallet } from "ethers";
import type { PushDomain } from "./push.ts";

/** A batch of a job, and where the job stands. */
export interface ReceiptPlace extends PushDomain {
  readonly jobId: Hex;
  readonly batch: bigint;
}

/** A keeper's word that it holds all outputs below a root; mirrors `IMarketDelivery.Receipt`. */
export interface Receipt {
  readonly batch: bigint;
  readonly resultRoot: Hex;
  readonly signature: Hex;
}

/** A bundle that a keeper has signed for. */
export interface SignedBundle {
  readonly root: Hex;
  readonly cid: string;
  /** Unix time in seconds until which it is kept at least. */
  readonly until: number;
}

type Subject = ReceiptPlace & Pick<Receipt, "resultRoot">;

const FIELDS = { jobId: "bytes32", batch: "uint64", resultRoot: "bytes32" };
const TYPES = { Receipt: Object.entries(FIELDS).map(([name, type]) => ({ name, type })) };

const domainOf = ({ chainId, market }: PushDomain): TypedDataDomain => ({
  name: "CONUN deliveries",
  version: "1",
  chainId,
  verifyingContract: market,
});

/** Who signs with a private key. Throws for what is no key. */
export const signerOfKey = (key: string): Signer & { readonly address: string } => new Wallet(key);

/** A keeper's receipt (EIP-712; `docs/design/formats.md`, section 9). Throws what the signer throws. */
export async function signReceipt(subject: Subject, keeper: Signer): Promise<Receipt> {
  const { jobId, batch, resultRoot } = subject;
  const signature = await keeper.signTypedData(domainOf(subject), TYPES, { jobId, batch, resultRoot });
  return { batch, resultRoot, signature: signature as Hex };
}

/** Whose key signed a receipt; undefined if the signature is that of no key. */
export function signerOfReceipt(place: ReceiptPlace, { resultRoot, signature }: Receipt): Hex | undefined {
  const { jobId, batch } = place;
  try {
    return verifyTypedData(domainOf(place), TYPES, { jobId, batch, resultRoot }, signature) as Hex;
  } catch {
    return undefined;
  }
}
